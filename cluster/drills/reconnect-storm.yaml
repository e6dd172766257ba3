drill: reconnect-storm
title:
  en: Thousands of subscribers lose their node
  es: Miles de suscriptores pierden su nodo
hypothesis:
  en: >-
    All of them connect to the other nodes, which continue to accept writes.
  es: >-
    Todos se conectan a los demás nodos, que siguen aceptando escrituras.
faults:
  - kill: follower
    for: 20s
load:
  watchers: 10000
  writes_per_second: 10
  evaluations_per_second: 10
objectives:
  clients_back: 30s
