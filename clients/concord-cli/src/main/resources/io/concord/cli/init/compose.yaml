# A Concord cluster on this machine. You may edit this file: 'concord init --add' only inserts a service and its volumes.
# The names of the volumes begin with the name of the project, so keep that name.
name: "@PROJECT@"

x-member: &member
  image: "${CONCORD_IMAGE:-@IMAGE@}"
  # Every user can read the folder of a member, because container engines map users differently. Only the owner can enter
  # this directory, which keeps other users of the machine out.
  user: "1001:0"
  read_only: true
  cap_drop: [ALL]
  # label=disable: otherwise SELinux does not let the containers read their folders.
  security_opt: ["no-new-privileges:true", "label=disable"]
  tmpfs: ["/tmp:mode=1777"]
  mem_limit: ${CONCORD_MEMORY:-@MEMORY@}
  restart: unless-stopped
  # `up --wait` waits until this check succeeds. A failed check restarts nothing.
  healthcheck:
    test: ["CMD", "/opt/concord/bin/healthcheck", "ready"]
    interval: 5s
    timeout: 5s
    retries: 3
    start_period: @START@
  # A node finishes open requests for up to 30 s, hands over leadership, and closes its log.
  stop_grace_period: 90s

services:

volumes:
