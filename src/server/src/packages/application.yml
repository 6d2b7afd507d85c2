# The configuration of Roster. After a change: sudo systemctl restart roster

roster.embedded.data-dir: /var/lib/roster

# By default, Roster listens on this machine only. To open Roster to a network, fill in the
# values below and remove the comment signs. Roster does not start if credentials are missing,
# or are still the examples.

# The console and the APIs. These commands print an API key and its hash:
#   key=rk_$(openssl rand -hex 32); echo "$key"; printf %s "$key" | sha256sum
#server.address: 0.0.0.0
#roster.access.api-keys[0].principal: ann
#roster.access.api-keys[0].role: operator
#roster.access.api-keys[0].hash: "HASH"

# ZooKeeper. The members are the names of three machines, or the name of this machine. All
# values are the same on all machines. Applications log in to ZooKeeper as the client "apps".
#members: roster-1,roster-2,roster-3
#roster.zookeeper.username: roster
#roster.zookeeper.password: "PASSWORD"
#roster.zookeeper.clients[0].username: apps
#roster.zookeeper.clients[0].password: "ANOTHER-PASSWORD"
# This closes the znode /. Leave it out in a team's servers, and if Kafka or others use this ZooKeeper.
#roster.zookeeper.own-ensemble: true

# TLS for ZooKeeper, from one secret that is the same on all machines: openssl rand -hex 32
# The second line also encrypts the console and the APIs. Clients trust /var/lib/roster/ca.crt.
#roster.embedded.tls-secret: "SECRET"
#server.ssl.bundle: roster
