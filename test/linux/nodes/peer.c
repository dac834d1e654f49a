// peer WHAT HOST: uses the network, and prints what happens. The other end listens on port 7.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define ON(name) if (!strcmp(arguments[1], name))
#define SET(socket, level, name, value) setsockopt(socket, level, name, &(int){value}, 4)
static struct sockaddr_in at;
static char bytes[6 << 20];

static const char *look_up(const char *host) {
  struct addrinfo *found;
  int error = getaddrinfo(host, "7", &(struct addrinfo){.ai_socktype = SOCK_STREAM}, &found);
  if (error) return error == EAI_AGAIN ? "EAI_AGAIN" : "EAI_NONAME";
  at = *(struct sockaddr_in *)found->ai_addr;
  return inet_ntoa(at.sin_addr);
}

static long told(const char *call, long result) {
  if (result < 0) printf("%s %s at %ld s\n", call, strerrorname_np(errno), time(0) % 3600);
  else printf("%s %ld\n", call, result);
  return result;
}

int main(int count, char **arguments) {
  setvbuf(stdout, 0, _IOLBF, 0);
  usleep(100000);
  ON("names") for (;; sleep(1)) printf("%s %s\n", look_up(arguments[2]), look_up("absent"));
  look_up(arguments[2]);
  int one = socket(AF_INET, strcmp(arguments[1], "udp") ? SOCK_STREAM : SOCK_DGRAM, 0);
  ON("keep-alive") {
    SET(one, SOL_SOCKET, SO_KEEPALIVE, 1), SET(one, SOL_TCP, TCP_KEEPIDLE, 5);
    SET(one, SOL_TCP, TCP_KEEPINTVL, 2), SET(one, SOL_TCP, TCP_KEEPCNT, 3);
  }
  ON("user-timeout") SET(one, SOL_TCP, TCP_USER_TIMEOUT, 4000);
  if (connect(one, &at, sizeof at) < 0) told("connect", -1), pause();
  ON("user-timeout") sleep(2), write(one, "x", 1);
  ON("udp") write(one, "abc", 3);
  ON("bulk") {
    for (int i = 0; i < sizeof bytes; i++) bytes[i] = i % 251;
    told("send", send(one, bytes, sizeof bytes, MSG_DONTWAIT));
    told("write", write(one, bytes + (4 << 20), 2 << 20)), memset(bytes, 0, sizeof bytes);
    told("recv", recv(one, bytes, sizeof bytes, MSG_WAITALL));
    for (int i = 0; i < sizeof bytes; i++) if (bytes[i] != (char)(i % 251)) abort();
    pause();
  }
  // One expects each read to return a whole message.
  for (int is_right = 0; is_right < 2; is_right++) ON(is_right ? "frames" : "no-frames") {
    for (;; usleep(50000)) if (write(one, bytes, 4000) == 4000 && recv(one, bytes, 4000, is_right * MSG_WAITALL) != 4000) abort();
  }
  told("read", read(one, bytes, 9)), pause();
}
