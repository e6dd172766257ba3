drill: rollback-reach
title:
  en: Flags are rolled back while nodes and relays fail
  es: Se hacen rollbacks mientras fallan nodos y relays
hypothesis:
  en: >-
    The cluster confirms a rollback only when every application has it, or names the one that
    lacks it. It confirms every rollback that all applications have.
  es: >-
    El clúster confirma un rollback solo cuando todas las aplicaciones lo tienen, o nombra a la
    que no lo tiene. Confirma cada rollback que tienen todas las aplicaciones.
faults:
  - pause: follower
    for: 7s
  - kill_relay: all
    after: 11s
    for: 3s
  - kill: leader
    after: 18s
    for: 2s
load:
  relays: 1
  writers: 1
  writes_per_second: 10
objectives:
  rollbacks_misreported: 0
