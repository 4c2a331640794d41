/*
 * ledger: appends numbers to a file and acknowledges each one, before or after a flush.
 *
 *   ledger --port PORT --file FILE --flush yes|no|direct
 *
 * `add 7` returns `ok 7` or `error <why>`. `all` returns one element per line and then `end`.
 * `range 5 10` does the same for the elements 5 to 9. A line that was cut off (it has no line break)
 * does not count as an element.
 *
 * `direct` writes like a database log: with O_DIRECT, into a preallocated file. It never flushes.
 */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { MAX_CLIENTS = 256, LINE_BYTES = 256, SECTOR = 4096, DIRECT_SECTORS = 1024 };

struct client {
  char line[LINE_BYTES];
  size_t filled;
};

static int file;
static int flushes;
/* For --flush direct: the same file opened with O_DIRECT, and the sector that is being filled. */
static int direct = -1;
static _Alignas(SECTOR) char sector[SECTOR];
static size_t in_sector;
static off_t sectors_full;
static struct pollfd sources[MAX_CLIENTS + 1];
static struct client clients[MAX_CLIENTS + 1];
static int count = 1;

static void stop(int signal) {
  (void)signal;
  _exit(0);
}

static _Noreturn void give_up(const char *what) {
  fprintf(stderr, "ledger: %s: %s\n", what, strerror(errno));
  exit(1);
}

static void say(int to, const char *text, size_t length) {
  while (length > 0) {
    ssize_t written = send(to, text, length, MSG_NOSIGNAL);
    if (written <= 0) return;
    text += written;
    length -= written;
  }
}

/* A line never spans two sectors, because a drive may persist only one. Unused bytes stay zero. */
static int write_direct(const char *text, size_t length) {
  if (in_sector + length > SECTOR) {
    memset(sector, 0, SECTOR);
    in_sector = 0;
    sectors_full += 1;
  }
  memcpy(sector + in_sector, text, length);
  in_sector += length;
  return pwrite(direct, sector, SECTOR, sectors_full * SECTOR) == SECTOR;
}

/* Preallocates the file and continues after the last sector that has data. */
static void open_direct(const char *path) {
  char first;
  direct = open(path, O_RDWR | O_DIRECT);
  if (direct < 0) give_up("open");
  for (off_t number = 0; number < DIRECT_SECTORS || pread(file, &first, 1, number * SECTOR) == 1; number++) {
    if (pread(file, &first, 1, number * SECTOR) != 1) {
      if (write(file, sector, SECTOR) != SECTOR) give_up("write");
    } else if (first != '\0') sectors_full = number + 1;
  }
  if (fsync(file) != 0) give_up("fsync");
}

/* Acknowledges after write(); with --flush yes, after fsync(). */
static void add(int to, const char *number) {
  char text[LINE_BYTES * 2];
  int length = snprintf(text, sizeof text, "%s\n", number);
  int done = direct >= 0 ? write_direct(text, length)
                         : write(file, text, length) == length && (!flushes || fsync(file) == 0);
  length = done ? snprintf(text, sizeof text, "ok %s\n", number)
                : snprintf(text, sizeof text, "error %s\n", strerror(errno));
  say(to, text, length);
}

/* Sends each whole line. With `range`, it sends only the numbers from range[0] on that are below range[1]. */
static void send_elements(int to, const long *range) {
  char stored[1 << 16];
  char found[sizeof stored + LINE_BYTES];
  char line[LINE_BYTES];
  size_t in_line = 0;
  off_t place = 0;
  off_t end = lseek(file, 0, SEEK_END);
  if (direct >= 0 && end > (sectors_full + 1) * SECTOR) end = (sectors_full + 1) * SECTOR;
  while (place < end) {
    size_t wanted = (size_t)(end - place) < sizeof stored ? (size_t)(end - place) : sizeof stored;
    ssize_t got = pread(file, stored, wanted, place);
    size_t length = 0;
    if (got <= 0) break;
    for (ssize_t at = 0; at < got; at++) {
      if (stored[at] != '\n') {
        if (stored[at] != '\0' && in_line < LINE_BYTES - 1) line[in_line++] = stored[at];
        continue;
      }
      line[in_line] = '\0';
      long number = strtol(line, NULL, 10);
      line[in_line++] = '\n';
      if (range == NULL || (range[0] <= number && number < range[1])) {
        memcpy(found + length, line, in_line);
        length += in_line;
      }
      in_line = 0;
    }
    say(to, found, length);
    place += got;
  }
  say(to, "end\n", 4);
}

static void answer(int to, char *line) {
  long range[2];
  if (strncmp(line, "add ", 4) == 0) add(to, line + 4);
  else if (strcmp(line, "all") == 0) send_elements(to, NULL);
  else if (sscanf(line, "range %ld %ld", &range[0], &range[1]) == 2) send_elements(to, range);
  else say(to, "error no such request\n", 22);
}

/* Returns false if the client has disconnected. */
static int listen_to(int index) {
  struct client *client = &clients[index];
  ssize_t got = recv(sources[index].fd, client->line + client->filled, LINE_BYTES - 1 - client->filled, 0);
  if (got <= 0) return 0;
  client->filled += got;
  client->line[client->filled] = '\0';
  for (char *end = strchr(client->line, '\n'); end != NULL; end = strchr(client->line, '\n')) {
    *end = '\0';
    answer(sources[index].fd, client->line);
    client->filled -= end + 1 - client->line;
    memmove(client->line, end + 1, client->filled + 1);
  }
  return client->filled < LINE_BYTES - 1;
}

static void welcome(void) {
  int fd = accept(sources[0].fd, NULL, NULL);
  if (fd < 0) return;
  if (count > MAX_CLIENTS) {
    close(fd);
    return;
  }
  sources[count] = (struct pollfd){ fd, POLLIN, 0 };
  clients[count].filled = 0;
  count += 1;
}

static void part_from(int index) {
  close(sources[index].fd);
  count -= 1;
  sources[index] = sources[count];
  clients[index] = clients[count];
}

static int open_port(int port) {
  struct sockaddr_in address = { .sin_family = AF_INET, .sin_port = htons(port) };
  int yes = 1;
  int fd = socket(AF_INET, SOCK_STREAM, 0);
  setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  if (bind(fd, (struct sockaddr *)&address, sizeof address) != 0 || listen(fd, 64) != 0) give_up("listen");
  return fd;
}

static const char *option(int words, char *arguments[], const char *name) {
  for (int index = 1; index + 1 < words; index += 2)
    if (strcmp(arguments[index], name) == 0) return arguments[index + 1];
  fprintf(stderr, "ledger: expected %s\n", name);
  exit(64);
}

int main(int words, char *arguments[]) {
  signal(SIGTERM, stop);
  signal(SIGINT, stop);
  const char *flush = option(words, arguments, "--flush");
  flushes = strcmp(flush, "yes") == 0;
  file = open(option(words, arguments, "--file"), O_RDWR | O_APPEND | O_CREAT, 0600);
  if (file < 0) give_up("open");
  if (strcmp(flush, "direct") == 0) open_direct(option(words, arguments, "--file"));
  sources[0] = (struct pollfd){ open_port(atoi(option(words, arguments, "--port"))), POLLIN, 0 };
  fprintf(stderr, "ledger: ready, flush %s\n", flush);
  for (;;) {
    if (poll(sources, count, -1) < 0 && errno != EINTR) give_up("poll");
    for (int index = count - 1; index > 0; index--)
      if (sources[index].revents != 0 && !listen_to(index)) part_from(index);
    if (sources[0].revents != 0) welcome();
  }
}
