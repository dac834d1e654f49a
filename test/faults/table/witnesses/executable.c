/* The witness as a Linux executable; see witness.ts. Its argument is udp or tcp. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <semaphore.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

#ifndef VERSION
#define VERSION 0
#endif

enum { TICK_US = 100000, RECORD = 4096, PORT = 7000, BEAT = 40, MOST_SOCKETS = 200 };

static int type;
static sem_t ticks;
static struct { struct sockaddr_in address; int socket, waiting; } peers[4];

static long long micros(int clock) {
    struct timespec now;
    clock_gettime(clock, &now);
    return now.tv_sec * 1000000LL + now.tv_nsec / 1000;
}

static void say(const char *format, ...) {
    char words[100];
    va_list values;
    va_start(values, format);
    vsnprintf(words, sizeof words, format, values);
    va_end(values);
    dprintf(2, "W %lld %lld %s\n", micros(CLOCK_REALTIME), micros(CLOCK_MONOTONIC), words);
}

/* Returns the number of whole records, or -1 after an error. */
static int open_log(int *file) {
    static unsigned char record[RECORD];
    const char *rest = "whole";
    int records = 0, got;
    say("open");
    if ((*file = open("/data/log", O_RDWR | O_CREAT, 0600)) < 0) return -1;
    for (; (got = read(*file, record, RECORD)) > 0; records++) {
        if (got < RECORD) rest = "torn";
        for (int i = 0; i < got; i++) if (record[i] != 1 + records % 250) rest = "damaged";
        if (strcmp(rest, "whole") != 0) break;
    }
    if (got < 0) return -1;
    say("found %d %s", records, rest);
    if (ftruncate(*file, records * RECORD) < 0 || fsync(open("/data", O_RDONLY)) < 0) return -1;
    say("opened");
    return records;
}

static int append(int file, int records) {
    static char record[RECORD];
    say("write %d", records + 1);
    memset(record, 1 + records % 250, RECORD);
    return pwrite(file, record, RECORD, records * RECORD) == RECORD && fsync(file) == 0;
}

static void *keep_log(void *unused) {
    for (int file, records = -1;; sem_wait(&ticks)) {
        if (records < 0) {
            if ((records = open_log(&file)) < 0) say("refused %s", strerrorname_np(errno));
        } else if (append(file, records)) say("synced %d", ++records);
        else say("refused %s", strerrorname_np(errno));
        while (sem_trywait(&ticks) == 0) {}
    }
}

static void disconnect(int peer) {
    if (peers[peer].socket > 0) close(peers[peer].socket);
    peers[peer].socket = 0;
}

/* If the lookup fails, the last known address stays. */
static void look_up(int peer) {
    char name[] = {'n', '0' + peer, 0};
    struct addrinfo *found, wanted = {.ai_family = AF_INET, .ai_socktype = type};
    if (getaddrinfo(name, NULL, &wanted, &found) != 0) return say("no-address %s", name);
    struct in_addr address = ((struct sockaddr_in *)found->ai_addr)->sin_addr;
    freeaddrinfo(found);
    if (address.s_addr == peers[peer].address.sin_addr.s_addr) return;
    say("address %s %s", name, inet_ntoa(address));
    peers[peer].address = (struct sockaddr_in){AF_INET, htons(PORT), address};
    disconnect(peer);
}

/* A beat waits here while its connection opens. */
static void send_beats(int peer, const char *beat) {
    static char queues[4][BEAT * 400];
    int *size = &peers[peer].waiting;
    if (peers[peer].address.sin_family == 0) return;
    if (beat != NULL) {
        memcpy(queues[peer] + *size, beat, BEAT);
        *size += BEAT;
    }
    if (peers[peer].socket == 0) {
        peers[peer].socket = socket(AF_INET, type | SOCK_NONBLOCK, 0);
        setsockopt(peers[peer].socket, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
        if (type == SOCK_STREAM) connect(peers[peer].socket, (void *)&peers[peer].address, 16);
    }
    void *to = type == SOCK_STREAM ? NULL : &peers[peer].address;
    int sent = sendto(peers[peer].socket, queues[peer], *size, 0, to, to ? 16 : 0);
    if (sent < 0 && errno == EAGAIN) return;
    *size = 0;
    if (sent >= 0) return;
    say("broken n%d %s", peer, strerrorname_np(errno));
    disconnect(peer);
}

static void on_sigterm(int signal) {
    say("sigterm");
    _exit(0);
}

int main(int count, char **arguments) {
    char self[20], beat[BEAT];
    unsigned life, tick = 0;
    gethostname(self, sizeof self);
    getrandom(&life, sizeof life, 0);
    type = strcmp(arguments[1], "tcp") == 0 ? SOCK_STREAM : SOCK_DGRAM;
    signal(SIGPIPE, SIG_IGN);
    signal(SIGTERM, on_sigterm);
    /* The listener, the connections to the three peers, and the accepted ones. */
    struct pollfd inputs[MOST_SOCKETS] = {{socket(AF_INET, type, 0), POLLIN}};
    int sockets = 4;
    setsockopt(inputs[0].fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
    bind(inputs[0].fd, (void *)&(struct sockaddr_in){AF_INET, htons(PORT)}, 16);
    if (type == SOCK_STREAM) listen(inputs[0].fd, 16);
    say("start %d", VERSION);
    pthread_t thread;
    sem_init(&ticks, 0, 0);
    pthread_create(&thread, NULL, keep_log, NULL);
    for (long long due = micros(CLOCK_MONOTONIC) + TICK_US;;) {
        long long left = due - micros(CLOCK_MONOTONIC);
        if (left <= 0) {
            due = micros(CLOCK_MONOTONIC) + TICK_US;
            say("tick");
            tick++;
            for (int peer = 1; peer <= 3; peer++) {
                if (peer == self[1] - '0') continue;
                snprintf(beat, BEAT, "%s n%d %u %u", self, peer, life, tick);
                say("sent %s", beat);
                look_up(peer);
                send_beats(peer, beat);
            }
            sem_post(&ticks);
            continue;
        }
        for (int peer = 1; peer <= 3; peer++) {
            int is_opening = peers[peer].waiting > 0 && peers[peer].socket > 0;
            inputs[peer] = (struct pollfd){is_opening ? peers[peer].socket : -1, POLLOUT};
        }
        ppoll(inputs, sockets, &(struct timespec){0, left * 1000}, NULL);
        for (int i = 0; i < sockets; i++) {
            if (inputs[i].revents == 0) continue;
            if (i >= 1 && i <= 3) {
                send_beats(i, NULL);
            } else if (i == 0 && type == SOCK_STREAM) {
                inputs[sockets++] = (struct pollfd){accept(inputs[0].fd, NULL, NULL), POLLIN};
            } else if (read(inputs[i].fd, beat, BEAT) == BEAT) {
                say("got %s", beat);
            } else if (i > 0) {
                close(inputs[i].fd);
                inputs[i].fd = -1;
            }
        }
    }
}
