// The library that FaultyDisk preloads into a process. It delays syncs, and reads of table files.
// FAULTY_DISK names a file with a struct delays, which FaultyDisk changes while the process runs.
// The paths of table files contain FAULTY_DISK_TABLES, which defaults to RocksDB's suffix.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { HUNG = -1, POLL_MICROS = 20000, FILES = 65536, READ_AHEAD_BYTES = 256 << 10, STREAMS = 64 };
enum kind { UNKNOWN, TABLE, OTHER };

static volatile struct delays { int32_t sync_micros, read_micros; } none, *delays = &none;
static char kinds[FILES];
static __thread struct stream { int fd; off64_t end; } streams[STREAMS];

__attribute__((constructor)) static void map_delays(void) {
    int fd = open(getenv("FAULTY_DISK") ?: "", O_RDONLY);
    delays = mmap(NULL, sizeof *delays, PROT_READ, MAP_SHARED, fd, 0);
    if (delays == MAP_FAILED) {
        perror("cannot map the file in FAULTY_DISK");
        _exit(1);
    }
    close(fd);
}

static void delay(volatile int32_t *micros) {
    int32_t current;
    while ((current = *micros) == HUNG) usleep(POLL_MICROS);
    if (current > 0) usleep(current);
}

static int is_table(int fd) {
    if (fd < 0 || fd >= FILES) return 0;
    if (kinds[fd] == UNKNOWN) {
        char link[32], path[4096] = {0};
        snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
        const char *tables = getenv("FAULTY_DISK_TABLES") ?: ".sst";
        kinds[fd] = readlink(link, path, sizeof path - 1) > 0 && strstr(path, tables) ? TABLE : OTHER;
    }
    return kinds[fd] == TABLE;
}

// Records a read, and returns whether the read-ahead of the thread's previous read has already fetched its data.
static int record_read(int fd, off64_t offset, size_t size) {
    struct stream *stream = &streams[fd % STREAMS];
    off64_t end = offset + size;
    int fetched = stream->fd == fd && stream->end == offset && offset / READ_AHEAD_BYTES == end / READ_AHEAD_BYTES;
    *stream = (struct stream){fd, end};
    return fetched;
}

#define REAL(name) static __typeof__(name) *real; if (!real) real = dlsym(RTLD_NEXT, #name)

ssize_t pread64(int fd, void *buffer, size_t size, off64_t offset) {
    REAL(pread64);
    if (delays->read_micros && is_table(fd) && !record_read(fd, offset, size)) delay(&delays->read_micros);
    return real(fd, buffer, size, offset);
}

ssize_t pread(int fd, void *buffer, size_t size, off_t offset) {
    return pread64(fd, buffer, size, offset);
}

int fdatasync(int fd) {
    REAL(fdatasync);
    delay(&delays->sync_micros);
    return real(fd);
}

int fsync(int fd) {
    REAL(fsync);
    delay(&delays->sync_micros);
    return real(fd);
}

int close(int fd) {
    REAL(close);
    if (fd >= 0 && fd < FILES) kinds[fd] = UNKNOWN;
    return real(fd);
}
