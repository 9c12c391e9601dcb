// The library that FaultyDisk preloads into a process. It delays syncs and reads of table files, and applies rules that
// make calls on some files fail or hang.
// FAULTY_DISK names a file with a struct control, which FaultyDisk changes while the process runs.
#define _GNU_SOURCE
#undef _FORTIFY_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>
#undef fread_unlocked

enum { HUNG = -1, POLL_MICROS = 20000, FILES = 65536, READ_AHEAD_BYTES = 256 << 10, STREAMS = 64 };
enum { RULES = 16, PATTERN_BYTES = 984 };
enum kind { UNKNOWN, TABLE, OTHER };
enum call { READ = 1, WRITE = 2, SYNC = 4, OPEN = 8 };

// A rule with an inode applies to that file under any name. The file must also be executable, because a new file can
// reuse the number. The range applies only to reads.
struct rule { int32_t calls, hangs; int64_t hits, from, to, inode; char pattern[PATTERN_BYTES]; };

// The field calls is the union of those of the rules, so that a healthy disk costs one comparison.
static volatile struct control {
    int32_t sync_micros, read_micros, calls, padding;
    struct rule rules[RULES];
} none, *control = &none;
static char kinds[FILES];
static __thread struct stream { int fd; off64_t end; } streams[STREAMS];

__attribute__((constructor)) static void map_control(void) {
    int fd = open(getenv("FAULTY_DISK") ?: "", O_RDWR);
    void *mapped = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    if (mapped == MAP_FAILED) {
        perror("cannot map the file in FAULTY_DISK");
        _exit(1);
    }
    control = mapped;
    close(fd);
}

static int path_of(int fd, char path[PATH_MAX]) {
    char link[32] = "/proc/self/cwd";
    if (fd != AT_FDCWD) snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t length = readlink(link, path, PATH_MAX - 1);
    path[length > 0 ? length : 0] = 0;
    return length > 0;
}

static void delay(volatile int32_t *micros) {
    int32_t current;
    while ((current = *micros) == HUNG) usleep(POLL_MICROS);
    if (current > 0) usleep(current);
}

static int is_table(int fd) {
    if (fd < 0 || fd >= FILES) return 0;
    if (kinds[fd] == UNKNOWN) {
        char path[PATH_MAX];
        kinds[fd] = path_of(fd, path) && strstr(path, ".sst") ? TABLE : OTHER;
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

static int matches(volatile struct rule *rule, int fd, const char *path, off64_t offset, size_t size) {
    struct stat64 file;
    if (fnmatch((const char *) rule->pattern, path, 0)) return 0;
    if (rule->inode && (fstat64(fd, &file) || file.st_ino != rule->inode || !(file.st_mode & S_IXUSR))) return 0;
    return offset < 0 || (offset < rule->to && offset + (off64_t) size > rule->from);
}

// Waits while a rule makes the call hang. Returns whether a rule makes it fail, and then sets errno.
static int apply_rules(enum call call, int fd, const char *path, off64_t offset, size_t size) {
    for (volatile struct rule *rule = control->rules; rule < control->rules + RULES; rule++) {
        if (!(rule->calls & call) || !matches(rule, fd, path, offset, size)) continue;
        __atomic_add_fetch(&rule->hits, 1, __ATOMIC_RELAXED);
        if (!rule->hangs) {
            errno = call == OPEN ? EMFILE : EIO;
            return 1;
        }
        while ((rule->calls & call) && rule->hangs) usleep(POLL_MICROS);
    }
    return 0;
}

static int fails(enum call call, int fd, off64_t offset, size_t size) {
    char path[PATH_MAX];
    return path_of(fd, path) && apply_rules(call, fd, path, offset, size);
}

static int open_fails(int directory, const char *name) {
    if (name[0] == '/') return apply_rules(OPEN, -1, name, -1, 0);
    char path[PATH_MAX];
    if (!path_of(directory, path)) return 0;
    size_t length = strlen(path);
    snprintf(path + length, sizeof path - length, "/%s", name);
    return apply_rules(OPEN, -1, path, -1, 0);
}

#define REAL(name) static __typeof__(name) *real; if (!real) real = dlsym(RTLD_NEXT, #name)

// These evaluate their arguments only while a rule is active.
#define READ_FAILS(fd, offset, size) ((control->calls & READ) && fails(READ, fd, offset, size))
#define FAILS(call, fd) ((control->calls & call) && fails(call, fd, -1, 0))
#define OPEN_FAILS(directory, name) ((control->calls & OPEN) && open_fails(directory, name))

ssize_t pread64(int fd, void *buffer, size_t size, off64_t offset) {
    REAL(pread64);
    if (control->read_micros && is_table(fd) && !record_read(fd, offset, size)) delay(&control->read_micros);
    return READ_FAILS(fd, offset, size) ? -1 : real(fd, buffer, size, offset);
}

ssize_t pread(int fd, void *buffer, size_t size, off_t offset) {
    return pread64(fd, buffer, size, offset);
}

ssize_t read(int fd, void *buffer, size_t size) {
    REAL(read);
    return READ_FAILS(fd, lseek64(fd, 0, SEEK_CUR), size) ? -1 : real(fd, buffer, size);
}

#define DEFINE_FREAD(name) \
    size_t name(void *buffer, size_t size, size_t count, FILE *file) { \
        REAL(name); \
        if (!READ_FAILS(fileno(file), ftello64(file), size * count)) return real(buffer, size, count, file); \
        file->_flags |= _IO_ERR_SEEN; \
        return 0; \
    }
DEFINE_FREAD(fread)
DEFINE_FREAD(fread_unlocked)

ssize_t write(int fd, const void *buffer, size_t size) {
    REAL(write);
    return FAILS(WRITE, fd) ? -1 : real(fd, buffer, size);
}

ssize_t writev(int fd, const struct iovec *parts, int count) {
    REAL(writev);
    return FAILS(WRITE, fd) ? -1 : real(fd, parts, count);
}

ssize_t pwrite64(int fd, const void *buffer, size_t size, off64_t offset) {
    REAL(pwrite64);
    return FAILS(WRITE, fd) ? -1 : real(fd, buffer, size, offset);
}

ssize_t pwrite(int fd, const void *buffer, size_t size, off_t offset) {
    return pwrite64(fd, buffer, size, offset);
}

#define DEFINE_SYNC(name) \
    int name(int fd) { \
        REAL(name); \
        delay(&control->sync_micros); \
        return FAILS(SYNC, fd) ? -1 : real(fd); \
    }
DEFINE_SYNC(fdatasync)
DEFINE_SYNC(fsync)

// The last arguments are the parameters that precede the mode.
#define OPEN_BODY(name, directory, ...) { \
        REAL(name); \
        va_list rest; \
        va_start(rest, flags); \
        mode_t mode = (flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, mode_t) : 0; \
        va_end(rest); \
        return OPEN_FAILS(directory, path) ? -1 : real(__VA_ARGS__, mode); \
    }
int open(const char *path, int flags, ...) OPEN_BODY(open, AT_FDCWD, path, flags)
int open64(const char *path, int flags, ...) OPEN_BODY(open64, AT_FDCWD, path, flags)
int openat(int directory, const char *path, int flags, ...) OPEN_BODY(openat, directory, directory, path, flags)
int openat64(int directory, const char *path, int flags, ...) OPEN_BODY(openat64, directory, directory, path, flags)

FILE *fopen64(const char *path, const char *mode) {
    REAL(fopen64);
    return OPEN_FAILS(AT_FDCWD, path) ? NULL : real(path, mode);
}

FILE *fopen(const char *path, const char *mode) {
    return fopen64(path, mode);
}

DIR *opendir(const char *path) {
    REAL(opendir);
    return OPEN_FAILS(AT_FDCWD, path) ? NULL : real(path);
}

int close(int fd) {
    REAL(close);
    if (fd >= 0 && fd < FILES) kinds[fd] = UNKNOWN;
    return real(fd);
}
