/* Starts Patroni by the Python that lies beside it, in whatever root file system: that Python brings its own loader and
 * libraries, so the image needs neither and PostgreSQL's programs see none of them.
 *
 *     ROOT/bin/patroni patroni.yml      as process 1 it also ends zombies and passes signals on
 *     ROOT/bin/python3 ...              what Patroni starts for itself
 *     ROOT/bin/pgbackrest ...           also pgbouncer, openssl and the exporters, which are in ROOT/lib/tools with all libraries
 *
 * All are this one static program. ROOT is where it lies, so it may be mounted anywhere. */
#define _GNU_SOURCE
#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

static char root[PATH_MAX];

static void give_up(const char *what) {
    fprintf(stderr, "patroni: %s: %s\n", what, strerror(errno));
    exit(126);
}

static char *below_root(const char *path) {
    char *out = NULL;
    if (asprintf(&out, "%s/%s", root, path) < 0) give_up("memory");
    return out;
}

static void find_root(void) {
    ssize_t length = readlink("/proc/self/exe", root, sizeof root - 1);
    if (length <= 0) give_up("/proc/self/exe");
    root[length] = '\0';
    for (int i = 0; i < 2; ++i) { /* ROOT/bin/patroni */
        char *slash = strrchr(root, '/');
        if (slash) *slash = '\0';
    }
}

/* An image may preload a library into PostgreSQL. Our loader would take it too, and cannot: sitecustomize.py gives the
 * variable back to the programs that Python starts. */
static void hide_preload(void) {
    const char *preload = getenv("LD_PRELOAD");
    if (preload) {
        setenv("PATRONI_HIDDEN_PRELOAD", preload, 1);
        unsetenv("LD_PRELOAD");
    }
}

/* Runs ROOT/PROGRAM with the bundle's loader. Python and pgBackRest start their workers as ROOT/bin/NAME. */
static void run(const char *program, const char *name, int is_patroni, int count, char **words) {
    char **line = calloc((size_t)count + 12, sizeof *line);
    if (!line) give_up("memory");
    int at = 0;
    line[at++] = below_root("lib/tools/ld.so");
    line[at++] = "--inhibit-cache";
    line[at++] = "--library-path";
    line[at++] = below_root("lib/tools");
    line[at++] = "--argv0";
    if (asprintf(&line[at++], "%s/bin/%s", root, name) < 0) give_up("memory");
    line[at++] = below_root(program);
    if (is_patroni) {
        line[at++] = "-I"; /* nothing of the image's environment or folders */
        line[at++] = below_root("lib/member.py");
    }
    for (int i = 1; i < count; ++i) line[at++] = words[i];
    execv(line[0], line);
    give_up(line[0]);
}

static void run_tool(const char *name, int count, char **words) {
    char *program = NULL;
    if (asprintf(&program, "lib/tools/%s", name) < 0) give_up("memory");
    run(program, name, 0, count, words);
}

/* What a parent leaves behind when it ends becomes a child of process 1. */
static int wait_as_init(pid_t patroni, const sigset_t *all) {
    for (;;) {
        int signal = sigwaitinfo(all, NULL);
        if (signal < 0) continue;
        if (signal != SIGCHLD) {
            /* PostgreSQL's images ask for SIGINT to stop; Patroni stops in order by SIGTERM. */
            kill(patroni, signal == SIGINT ? SIGTERM : signal);
            continue;
        }
        int status;
        pid_t ended;
        while ((ended = waitpid(-1, &status, WNOHANG)) > 0)
            if (ended == patroni) return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
    }
}

int main(int count, char **words) {
    const char *slash = strrchr(words[0], '/');
    const char *name = slash ? slash + 1 : words[0];
    int is_patroni = strcmp(name, "python3") != 0;
    find_root();
    hide_preload();
    if (!strcmp(name, "pgbackrest") || !strcmp(name, "pgbouncer") || !strcmp(name, "openssl") || strstr(name, "-exporter"))
        run_tool(name, count, words);
    if (getpid() == 1) {
        sigset_t all, before;
        sigfillset(&all);
        sigprocmask(SIG_BLOCK, &all, &before);
        pid_t child = fork();
        if (child < 0) give_up("fork");
        if (child > 0) return wait_as_init(child, &all);
        sigprocmask(SIG_SETMASK, &before, NULL);
    }
    run("lib/python", "python3", is_patroni, count, words);
}
