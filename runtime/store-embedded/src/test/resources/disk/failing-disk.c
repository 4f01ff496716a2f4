// The disk under one folder, for a process that preloads this library. It knows which bytes and names are synced, and fails one
// call when it is told to. FailingDisk.java is its other half.
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#define REAL(name) ({ static void *found; if (!found) found = dlsym(RTLD_NEXT, #name); (__typeof__(&name)) found; })

enum { PAGE = 4096, MAX_PAGES = 16384, MAX_NAMES = 64 };
// These are in the order of the enums of FailingDisk.
enum call { SYNC, WRITE, CHANGE, LOOKUP };
enum effect { PLAIN, DESTRUCTIVE };
enum ending { POWER_CUT, POWER_CUT_WITH_NAMES, KILL };

struct name {
    char text[NAME_MAX + 1];
    struct file *file;
};

// A file or folder. Its descriptor stays open: the inode must not be reused, and closing would release SQLite's locks.
struct file {
    ino_t inode;
    int fd, is_folder;
    char *synced, dirty[MAX_PAGES];
    off_t size;
    struct name names[MAX_NAMES];
    struct file *next;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct file *files, *top;
static char root[PATH_MAX], only[NAME_MAX], failure[2 * PATH_MAX];
static int calls[LOOKUP + 1], failing_call, failing_number, failing_error, failing_effect;

static void require(int holds) {
    if (!holds) {
        perror("failing-disk");
        abort();
    }
}

static struct file *file_at(const char *path) {
    struct stat status;
    require(stat(path, &status) == 0);
    for (struct file *file = files; file; file = file->next) {
        if (file->inode == status.st_ino) return file;
    }
    struct file *file = calloc(1, sizeof *file);
    file->inode = status.st_ino;
    file->is_folder = S_ISDIR(status.st_mode);
    file->fd = open(path, file->is_folder ? O_RDONLY : O_RDWR);
    require(file->fd >= 0);
    file->next = files;
    return files = file;
}

static struct file *file_of(int fd) {
    char path[64];
    sprintf(path, "/proc/self/fd/%d", fd);
    return file_at(path);
}

static off_t size_of(struct file *file) {
    struct stat status;
    require(fstat(file->fd, &status) == 0 && status.st_size <= (off_t) PAGE * MAX_PAGES);
    return status.st_size;
}

static void list(struct file *folder, struct name *names) {
    char path[PATH_MAX];
    int length = sprintf(path, "/proc/self/fd/%d/", folder->fd), count = 0;
    DIR *entries = opendir(path);
    require(entries != NULL);
    for (struct dirent *entry; (entry = readdir(entries));) {
        // SQLite's shared memory is rebuilt at each start.
        if (entry->d_name[0] == '.' || strstr(entry->d_name, "-shm")) continue;
        require(count + 1 < MAX_NAMES);
        strcpy(path + length, entry->d_name);
        strcpy(names[count].text, entry->d_name);
        names[count++].file = file_at(path);
    }
    names[count].file = NULL;
    closedir(entries);
}

static void mark(struct file *file, off_t from, off_t to) {
    require(to <= (off_t) PAGE * MAX_PAGES);
    for (off_t page = from / PAGE; page * PAGE < to; page++) file->dirty[page] = 1;
}

static void persist(struct file *file) {
    if (file->is_folder) return list(file, file->names);
    off_t size = size_of(file);
    file->synced = realloc(file->synced, size + PAGE);
    if (size > file->size) memset(file->synced + file->size, 0, size - file->size);
    file->size = size;
    for (off_t at = 0; at < size; at += PAGE) {
        if (file->dirty[at / PAGE]) require(pread(file->fd, file->synced + at, PAGE, at) > 0);
    }
    memset(file->dirty, 0, MAX_PAGES);
}

// As on Linux, the pages of a failed sync count as clean and are never written. They stay in the cache, or are evicted at once.
static void lose(struct file *file, int evicts) {
    off_t size = file->is_folder || !evicts ? 0 : size_of(file);
    for (off_t at = 0; at < size; at += PAGE) {
        if (!file->dirty[at / PAGE]) continue;
        char page[PAGE] = {0};
        if (at < file->size) memcpy(page, file->synced + at, file->size - at < PAGE ? file->size - at : PAGE);
        require(REAL(pwrite64)(file->fd, page, size - at < PAGE ? size - at : PAGE, at) > 0);
    }
    memset(file->dirty, 0, MAX_PAGES);
}

// --- the calls of the process

static int is_watched(const char *path) {
    size_t length = strlen(root);
    return length && !strncmp(path, root, length) && (path[length] == '/' || !path[length]);
}

static int is_watched_fd(int fd, char *path) {
    char link[64];
    sprintf(link, "/proc/self/fd/%d", fd);
    ssize_t length = readlink(link, path, PATH_MAX - 1);
    path[length < 0 ? 0 : length] = 0;
    return is_watched(path);
}

// Counts a call, and returns whether it is the one to fail. The lock is held.
static int fails(enum call call, const char *path) {
    if (!strstr(path + strlen(root), only) || ++calls[call] != failing_number || (int) call != failing_call) return 0;
    char thread[17] = {0};
    prctl(PR_GET_NAME, thread);
    sprintf(failure, ".%s by %s", path + strlen(root), thread);
    return 1;
}

static long unlock(int failed, long result) {
    int error = failed ? failing_error : errno;
    pthread_mutex_unlock(&lock);
    errno = error;
    return failed ? -1 : result;
}

static int refuses(enum call call, const char *path) {
    if (!is_watched(path)) return 0;
    pthread_mutex_lock(&lock);
    return unlock(fails(call, path), 0);
}

// No sync reaches the real disk, which makes the test fast.
int fsync(int fd) {
    char path[PATH_MAX];
    if (!is_watched_fd(fd, path)) return 0;
    pthread_mutex_lock(&lock);
    int failed = fails(SYNC, path);
    if (failed) lose(file_of(fd), failing_effect == DESTRUCTIVE);
    else persist(file_of(fd));
    return unlock(failed, 0);
}

int fdatasync(int fd) { return fsync(fd); }

static ssize_t write_at(int fd, const char *path, const void *bytes, size_t count, off_t at) {
    pthread_mutex_lock(&lock);
    int failed = fails(WRITE, path);
    ssize_t written = REAL(pwrite64)(fd, bytes, !failed ? count : failing_effect == DESTRUCTIVE ? count / 2 : 0, at);
    if (written > 0) mark(file_of(fd), at, at + written);
    return unlock(failed, written);
}

ssize_t pwrite64(int fd, const void *bytes, size_t count, off64_t at) {
    char path[PATH_MAX];
    return is_watched_fd(fd, path) ? write_at(fd, path, bytes, count, at) : REAL(pwrite64)(fd, bytes, count, at);
}

ssize_t pwrite(int fd, const void *bytes, size_t count, off_t at) { return pwrite64(fd, bytes, count, at); }

ssize_t write(int fd, const void *bytes, size_t count) {
    char path[PATH_MAX];
    if (!is_watched_fd(fd, path)) return REAL(write)(fd, bytes, count);
    ssize_t written = write_at(fd, path, bytes, count, lseek(fd, 0, SEEK_CUR));
    if (written > 0) lseek(fd, written, SEEK_CUR);
    return written;
}

int ftruncate64(int fd, off64_t size) {
    char path[PATH_MAX];
    if (!is_watched_fd(fd, path)) return REAL(ftruncate64)(fd, size);
    pthread_mutex_lock(&lock);
    if (fails(CHANGE, path)) return unlock(1, 0);
    mark(file_of(fd), size, size_of(file_of(fd)));
    return unlock(0, REAL(ftruncate64)(fd, size));
}

int mkdir(const char *path, mode_t mode) { return refuses(CHANGE, path) ? -1 : REAL(mkdir)(path, mode); }

int link(const char *from, const char *to) { return refuses(CHANGE, to) ? -1 : REAL(link)(from, to); }

int rename(const char *from, const char *to) { return refuses(CHANGE, to) ? -1 : REAL(rename)(from, to); }

int unlink(const char *path) { return refuses(CHANGE, path) ? -1 : REAL(unlink)(path); }

int access(const char *path, int mode) { return refuses(LOOKUP, path) ? -1 : REAL(access)(path, mode); }

int statx(int folder, const char *path, int flags, unsigned mask, struct statx *status) {
    return refuses(LOOKUP, path) ? -1 : REAL(statx)(folder, path, flags, mask, status);
}

DIR *opendir(const char *path) { return refuses(LOOKUP, path) ? NULL : REAL(opendir)(path); }

// --- the calls of the test

static void persist_all(struct file *file) {
    if (!file->is_folder) mark(file, 0, size_of(file));
    persist(file);
    for (struct name *name = file->names; name->file; name++) persist_all(name->file);
}

// Begins with a folder whose content is all synced. Only the calls for paths that contain the text are counted.
void disk_watch(const char *folder, const char *text) {
    pthread_mutex_lock(&lock);
    while (files) {
        struct file *file = files;
        files = file->next;
        close(file->fd);
        free(file->synced);
        free(file);
    }
    strcpy(root, folder);
    strcpy(only, text);
    memset(calls, 0, sizeof calls);
    failure[0] = failing_number = 0;
    persist_all(top = file_at(root));
    pthread_mutex_unlock(&lock);
}

void disk_fail(int call, int number, int error, int effect) {
    pthread_mutex_lock(&lock);
    failing_call = call;
    failing_number = number;
    failing_error = error;
    failing_effect = effect;
    pthread_mutex_unlock(&lock);
}

int disk_calls(int call) { return calls[call]; }

void disk_failure(char *text) {
    pthread_mutex_lock(&lock);
    strcpy(text, failure);
    pthread_mutex_unlock(&lock);
}

int disk_is_dirty(const char *path) {
    pthread_mutex_lock(&lock);
    return unlock(0, memchr(file_at(path)->dirty, 1, MAX_PAGES) != NULL);
}

static void copy(struct file *file, const char *target, enum ending ending) {
    if (!file->is_folder) {
        off_t size = ending == KILL ? size_of(file) : file->size;
        char *cached = ending == KILL ? malloc(size + 1) : NULL;
        require(!cached || pread(file->fd, cached, size, 0) == size);
        int fd = open(target, O_WRONLY | O_CREAT | O_EXCL, 0600);
        require(REAL(write)(fd, cached ? cached : file->synced, size) == size && close(fd) == 0);
        return free(cached);
    }
    struct name current[MAX_NAMES];
    if (ending != POWER_CUT) list(file, current);
    require(mkdir(target, 0700) == 0);
    for (struct name *name = ending == POWER_CUT ? file->names : current; name->file; name++) {
        char path[PATH_MAX];
        snprintf(path, sizeof path, "%s/%s", target, name->text);
        copy(name->file, path, ending);
    }
}

// Writes what such an ending would leave of the watched folder into a new one.
void disk_copy(const char *target, int ending) {
    pthread_mutex_lock(&lock);
    copy(top, target, ending);
    pthread_mutex_unlock(&lock);
}
