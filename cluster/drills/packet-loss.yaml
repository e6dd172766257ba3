drill: packet-loss
title:
  en: Distant regions lose packets
  es: Regiones distantes pierden paquetes
hypothesis:
  en: >-
    The regions are 40 to 70 ms apart, and 5 % of the packets between nodes are lost. Some writes
    are slower, and none fails.
  es: >-
    Las regiones están a entre 40 y 70 ms y se pierde el 5 % de los paquetes entre nodos. Algunas
    escrituras son más lentas y ninguna falla.
round_trips: [40ms, 70ms, 50ms]
quiet: 5s
faults:
  - loss: all
    percent: 5
    for: 15s
