"""A line server with a thread for each connection. Arguments: wrong|right host port folder."""
import os
import socket
import sys
import threading

wrong = sys.argv[1] == "wrong"
os.chdir(sys.argv[4])


def serve(handle):
    def converse(conn):
        with conn:
            try:
                for line in conn.makefile():
                    handle(*line.split(), lambda text: conn.sendall(f"{text}\n".encode()))
            except ConnectionError:
                pass

    listener = socket.create_server((sys.argv[2], int(sys.argv[3])))
    print("listening", flush=True)
    while True:
        threading.Thread(target=converse, args=(listener.accept()[0],)).start()
