// The file system behind the loop device of a CloudVolume. It serves one file, whose reads and writes have a latency
// and share a limit on operations and one on bytes. It exits when the file is unmounted.
// Usage: cloud-volume IMAGE CONTROL MOUNT_POINT. CloudVolume changes the file CONTROL while this runs.
#define _GNU_SOURCE
#define FUSE_USE_VERSION 312
#include <errno.h>
#include <fcntl.h>
#include <fuse.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

enum { SECOND = 1000000000, BURST_NANOS = 10000000, REQUESTS_MAX = 64, WRITE_BACK_BYTES = 16 << 10 };

// A limit of 0 is no limit.
static volatile struct control { int64_t latency_nanos, operations_per_second, bytes_per_second; } *control;
static int image;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int64_t operations_paid_until, bytes_paid_until;

// A token bucket that holds BURST_NANOS of its rate. Returns when the request may begin.
static int64_t charge(int64_t *paid_until, int64_t now, int64_t amount, int64_t per_second) {
    if (*paid_until < now - BURST_NANOS) *paid_until = now - BURST_NANOS;
    if (per_second) *paid_until += amount * SECOND / per_second;
    return *paid_until > now ? *paid_until : now;
}

// Returns when a request that arrives now ends.
static struct timespec admit(size_t size) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    int64_t now = time.tv_sec * SECOND + time.tv_nsec;
    pthread_mutex_lock(&lock);
    int64_t by_operations = charge(&operations_paid_until, now, 1, control->operations_per_second);
    int64_t by_bytes = charge(&bytes_paid_until, now, size, control->bytes_per_second);
    pthread_mutex_unlock(&lock);
    int64_t end = (by_operations > by_bytes ? by_operations : by_bytes) + control->latency_nanos;
    return (struct timespec){end / SECOND, end % SECOND};
}

static int finish(ssize_t result, struct timespec end) {
    if (result < 0) return -errno;
    while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &end, NULL) == EINTR) continue;
    return result;
}

static int on_read(const char *path, char *buffer, size_t size, off_t offset, struct fuse_file_info *file) {
    struct timespec end = admit(size);
    return finish(pread(image, buffer, size, offset), end);
}

static int on_write(const char *path, const char *buffer, size_t size, off_t offset, struct fuse_file_info *file) {
    struct timespec end = admit(size);
    ssize_t written = pwrite(image, buffer, size, offset);
    // The host would write gigabytes back at once, and delay the reads of all volumes by a second.
    if (written >= WRITE_BACK_BYTES) sync_file_range(image, offset, size, SYNC_FILE_RANGE_WRITE);
    return finish(written, end);
}

// Discarded blocks return their space to the host.
static int on_fallocate(const char *path, int mode, off_t offset, off_t size, struct fuse_file_info *file) {
    return fallocate(image, mode, offset, size) ? -errno : 0;
}

static int on_getattr(const char *path, struct stat *attributes, struct fuse_file_info *file) {
    return fstat(image, attributes) ? -errno : 0;
}

static void *on_init(struct fuse_conn_info *connection, struct fuse_config *config) {
    connection->max_background = connection->congestion_threshold = REQUESTS_MAX;
    config->nullpath_ok = 1;
    config->attr_timeout = 1e9;
    return NULL;
}

int main(int count, char **arguments) {
    image = open(arguments[1], O_RDWR);
    control = mmap(NULL, sizeof *control, PROT_READ, MAP_SHARED, open(arguments[2], O_RDONLY), 0);
    if (image < 0 || control == MAP_FAILED) {
        perror("cannot open the image or the control file");
        return 1;
    }
    posix_fadvise(image, 0, 0, POSIX_FADV_RANDOM);
    prctl(PR_SET_TIMERSLACK, 1);
    struct fuse_operations operations = {
        .init = on_init, .getattr = on_getattr, .read = on_read, .write = on_write, .fallocate = on_fallocate};
    char *options[] = {arguments[0], "-f", "-o", "max_threads=64", arguments[3]};
    return fuse_main(5, options, &operations, NULL);
}
