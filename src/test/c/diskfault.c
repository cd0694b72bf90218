/*
 * A disk that fails on purpose: preloaded, it stands before fdatasync, fsync, write, pwrite, read,
 * pread, link and statvfs. The file named by DISKFAULT says what goes wrong, one rule a line, and is read again at
 * each call:
 *
 *     fdatasync .log delay 400 1      the next fdatasync of a path with ".log" in it takes 400 ms more,
 *                                     or less if the file is changed meanwhile
 *     fdatasync .log errno 5 1        the next one fails with EIO, without syncing
 *     pwrite MANIFEST errno 28 -1     every one fails with ENOSPC, until the rule is taken away
 *     write /db/ errno 5 1 after 6    six go well, the seventh fails
 *     statvfs data free 100 -1        the file system seems to have 100 MB free
 *     fsync /data stop 1 -1           before each one, all threads stop until the process gets SIGCONT
 *
 * The number before "after" is how often. Counting is per process and starts anew when the file
 * changes. A rule that struck is reported by appending "call path", or "stop path", to the file named by
 * DISKFAULT_TRACE.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#define RULES 16
#define TEXT 4096

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static char last_text[TEXT];
static long seen[RULES], used[RULES];
static __thread int inside;

static void *real(const char *name) { return dlsym(RTLD_NEXT, name); }

static void path_of(int fd, char *path) {
  char link[64];
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  ssize_t n = readlink(link, path, PATH_MAX - 1);
  path[n > 0 ? n : 0] = 0;
}

static void trace(const char *call, const char *path) {
  const char *file = getenv("DISKFAULT_TRACE");
  int fd = file ? open(file, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600) : -1;
  if (fd >= 0) {
    dprintf(fd, "%s %s\n", call, path);
    close(fd);
  }
}

static void read_rules(char *text) {
  const char *control = getenv("DISKFAULT");
  int file = control ? open(control, O_RDONLY | O_CLOEXEC) : -1;
  ssize_t n = file < 0 ? 0 : read(file, text, TEXT - 1);
  if (file >= 0) close(file);
  text[n > 0 ? n : 0] = 0;
}

/* The errno the call is to fail with, or 0; *delay_ms is how long it waits first, by those rules. */
static int strike(const char *call, int fd, const char *name_of_file, long *delay_ms, char *rules) {
  char text[TEXT], path[PATH_MAX];
  int error = 0, rule = 0, stop = 0;
  *delay_ms = 0;
  read_rules(text);
  if (text[0] == 0) return 0;
  strcpy(rules, text);
  if (name_of_file) snprintf(path, sizeof path, "%s", name_of_file);
  else path_of(fd, path);
  pthread_mutex_lock(&lock);
  if (strcmp(text, last_text) != 0) {
    strcpy(last_text, text);
    memset(seen, 0, sizeof seen);
    memset(used, 0, sizeof used);
  }
  char *rest = text, *line;
  while (rule < RULES && (line = strsep(&rest, "\n")) != NULL) {
    char name[32], part[256], what[16];
    long value, count, after = 0;
    int i = rule++;
    if (sscanf(line, "%31s %255s %15s %ld %ld after %ld", name, part, what, &value, &count, &after) < 5) continue;
    if (strcmp(name, call) != 0 || strstr(path, part) == NULL) continue;
    if (seen[i]++ < after) continue;
    if (count >= 0 && used[i] >= count) continue;
    used[i]++;
    if (strcmp(what, "delay") == 0) *delay_ms += value;
    else if (strcmp(what, "stop") == 0) stop = 1;
    else if (error == 0) error = (int)value;
  }
  if (stop && !error) {
    /* Under the lock, so that each stop has its own line in the trace. */
    trace("stop", path);
    raise(SIGSTOP);
  }
  pthread_mutex_unlock(&lock);
  if (error || *delay_ms) trace(call, path);
  return error;
}

static long now_ms(void) {
  struct timespec t;
  clock_gettime(CLOCK_MONOTONIC, &t);
  return t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

/* Waits for that long, or until there are other rules. */
static void wait_ms(long delay_ms, const char *rules) {
  char text[TEXT];
  long end = now_ms() + delay_ms;
  do {
    long left = end - now_ms();
    struct timespec t = {0, (left < 5 ? left > 0 ? left : 0 : 5) * 1000000L};
    nanosleep(&t, NULL);
    read_rules(text);
  } while (now_ms() < end && strcmp(rules, text) == 0);
}

static int faulty_at(const char *call, int fd, const char *name_of_file) {
  if (inside) return 0;
  inside = 1;
  char rules[TEXT];
  long delay_ms;
  int error = strike(call, fd, name_of_file, &delay_ms, rules);
  if (delay_ms > 0) wait_ms(delay_ms, rules);
  inside = 0;
  if (error) errno = error;
  return error;
}

static int faulty(const char *call, int fd) { return faulty_at(call, fd, NULL); }

int link(const char *from, const char *to) {
  static int (*next)(const char *, const char *);
  if (!next) next = real("link");
  return faulty_at("link", -1, to) ? -1 : next(from, to);
}

int statvfs64(const char *path, struct statvfs64 *result) {
  static int (*next)(const char *, struct statvfs64 *);
  if (!next) next = real("statvfs64");
  long free_mb = faulty_at("statvfs", -1, path);
  int failed = next(path, result);
  if (!failed && free_mb) result->f_bavail = (free_mb << 20) / result->f_frsize;
  return failed;
}

int fdatasync(int fd) {
  static int (*next)(int);
  if (!next) next = real("fdatasync");
  return faulty("fdatasync", fd) ? -1 : next(fd);
}

int fsync(int fd) {
  static int (*next)(int);
  if (!next) next = real("fsync");
  return faulty("fsync", fd) ? -1 : next(fd);
}

ssize_t write(int fd, const void *bytes, size_t n) {
  static ssize_t (*next)(int, const void *, size_t);
  if (!next) next = real("write");
  return faulty("write", fd) ? -1 : next(fd, bytes, n);
}

ssize_t pwrite(int fd, const void *bytes, size_t n, off_t at) {
  static ssize_t (*next)(int, const void *, size_t, off_t);
  if (!next) next = real("pwrite");
  return faulty("pwrite", fd) ? -1 : next(fd, bytes, n, at);
}

ssize_t pwrite64(int fd, const void *bytes, size_t n, off64_t at) {
  static ssize_t (*next)(int, const void *, size_t, off64_t);
  if (!next) next = real("pwrite64");
  return faulty("pwrite", fd) ? -1 : next(fd, bytes, n, at);
}

ssize_t read(int fd, void *bytes, size_t n) {
  static ssize_t (*next)(int, void *, size_t);
  if (!next) next = real("read");
  return faulty("read", fd) ? -1 : next(fd, bytes, n);
}

ssize_t pread(int fd, void *bytes, size_t n, off_t at) {
  static ssize_t (*next)(int, void *, size_t, off_t);
  if (!next) next = real("pread");
  return faulty("pread", fd) ? -1 : next(fd, bytes, n, at);
}

ssize_t pread64(int fd, void *bytes, size_t n, off64_t at) {
  static ssize_t (*next)(int, void *, size_t, off64_t);
  if (!next) next = real("pread64");
  return faulty("pread", fd) ? -1 : next(fd, bytes, n, at);
}

/* What reads through a stream sees a short read that is not the end. */
#undef fread_unlocked
size_t fread_unlocked(void *bytes, size_t size, size_t n, FILE *stream) {
  static size_t (*next)(void *, size_t, size_t, FILE *);
  if (!next) next = real("fread_unlocked");
  return faulty("read", fileno(stream)) ? 0 : next(bytes, size, n, stream);
}
