apiVersion: v2
name: roster
description: Service discovery and distributed locks for Spring Boot teams, on Apache ZooKeeper
type: application
# Both versions must equal the version in the root pom, which is also the default tag of the applications' images.
version: 0.1.0-SNAPSHOT
appVersion: 0.1.0-SNAPSHOT
home: https://github.com/example/roster
kubeVersion: ">=1.20.0-0"
icon: data:image/svg+xml;base64,PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciIHZpZXdCb3g9IjAgMCAxNiAxNiI+PHBhdGggZD0iTTIgM2gydjJIMnptNCAwaDh2Mkg2ek0yIDdoMnYySDJ6bTQgMGg4djJINnpNMiAxMWgydjJIMnptNCAwaDh2Mkg2eiIvPjwvc3ZnPg==
