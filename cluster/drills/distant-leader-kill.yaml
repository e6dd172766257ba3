drill: distant-leader-kill
title:
  en: The leader crashes, with regions far apart
  es: El líder se cae, con regiones distantes
hypothesis:
  en: >-
    The regions are 40 to 70 ms apart. The other nodes elect a new leader at the first attempt,
    and writes continue after a few round trips.
  es: >-
    Las regiones están a entre 40 y 70 ms. Los demás nodos eligen un nuevo líder al primer
    intento, y las escrituras continúan tras unos pocos viajes de ida y vuelta.
round_trips: [40ms, 70ms, 50ms]
quiet: 5s
faults:
  - kill: leader
    for: 5s
objectives:
  without_writes: 1s
  leader_changes: 1
