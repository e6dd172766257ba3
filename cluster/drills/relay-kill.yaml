drill: relay-kill
title:
  en: The relays crash, and so does the leader
  es: Se caen los relays, y también el líder
hypothesis:
  en: >-
    Applications receive every change through their relay while the leader is replaced, and
    continue at a node when their relay crashes.
  es: >-
    Las aplicaciones reciben cada cambio a través de su relay mientras se reemplaza al líder, y
    continúan en un nodo cuando su relay se cae.
faults:
  - kill: leader
    for: 2s
  - kill_relay: all
    after: 6s
    for: 3s
load:
  relays: 1
