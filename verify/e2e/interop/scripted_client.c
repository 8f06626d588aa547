/* Executes the lines of request-mix.ts with Apache's C client. Usage: scripted_client CONNECT */
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zookeeper/zookeeper.h>

#define UNUSED __attribute__((unused))

static const char value[] = "private-value";
static const int value_length = sizeof value - 1;
static const int timeout_ms = 20000;
static sem_t replies;

static void on_event(UNUSED zhandle_t *client, UNUSED int type, UNUSED int state, UNUSED const char *path,
                     UNUSED void *context) {}

static void on_sync(UNUSED int code, UNUSED const char *path, UNUSED const void *context) {}

static void on_login(UNUSED int code, UNUSED const void *context) {}

static void on_data(UNUSED int code, UNUSED const char *data, UNUSED int length, UNUSED const struct Stat *stat,
                    UNUSED const void *context) {
  sem_post(&replies);
}

static void burst(zhandle_t *client, const char *path, int count) {
  int sent = 0;
  while (sent < count && zoo_aget(client, path, 0, on_data, NULL) == ZOK) sent++;
  while (sent-- > 0) sem_wait(&replies);
}

static void multi(zhandle_t *client, const char *set, const char *created) {
  zoo_op_t operations[2];
  zoo_op_result_t results[2];
  char name[128];
  zoo_set_op_init(&operations[0], set, value, value_length, -1, NULL);
  zoo_create_op_init(&operations[1], created, value, value_length, &ZOO_OPEN_ACL_UNSAFE, 0, name, sizeof name);
  zoo_multi(client, 2, operations, results);
}

static void execute(zhandle_t *client, const char *command, const char *path, const char *argument) {
  int number = atoi(argument);
  char buffer[128];
  int length = sizeof buffer;
  struct Stat stat;
  struct String_vector children;
  if (!strcmp(command, "get")) zoo_get(client, path, number, buffer, &length, &stat);
  else if (!strcmp(command, "exists")) zoo_exists(client, path, number, &stat);
  else if (!strcmp(command, "children")) {
    if (zoo_get_children(client, path, number, &children) == ZOK) deallocate_String_vector(&children);
  } else if (!strcmp(command, "sync")) zoo_async(client, path, on_sync, NULL);
  else if (!strcmp(command, "create"))
    zoo_create(client, path, value, value_length, &ZOO_OPEN_ACL_UNSAFE, number, buffer, length);
  else if (!strcmp(command, "set")) zoo_set(client, path, value, value_length, number);
  else if (!strcmp(command, "delete")) zoo_delete(client, path, number);
  else if (!strcmp(command, "multi")) multi(client, path, argument);
  else if (!strcmp(command, "burst")) burst(client, path, number);
  else if (!strcmp(command, "login")) zoo_add_auth(client, "digest", argument, strlen(argument), on_login, NULL);
  else if (!strcmp(command, "print")) puts(argument);
  else {
    fprintf(stderr, "unknown command %s\n", command);
    exit(1);
  }
}

int main(int argc, char **argv) {
  if (argc != 2) return 2;
  char command[16], path[128], argument[128];
  zhandle_t *client = NULL;
  setlinebuf(stdout);
  zoo_set_debug_level(0);
  sem_init(&replies, 0, 0);
  while (scanf("%15s %127s %127s", command, path, argument) == 3) {
    if (client == NULL || is_unrecoverable(client)) {
      if (client != NULL) zookeeper_close(client);
      client = zookeeper_init(argv[1], on_event, timeout_ms, NULL, NULL, 0);
      if (client == NULL) return 1;
    }
    execute(client, command, path, argument);
  }
  return client == NULL || zookeeper_close(client) == ZOK ? 0 : 1;
}
