drill: noisy-tenant
title:
  en: Another organization sends costly requests
  es: Otra organización envía solicitudes costosas
hypothesis:
  en: >-
    An emergency rollback takes at most 50 ms longer beside costly evaluations, costly patterns
    and sets of thousands of changes. The leader stays.
  es: >-
    Un rollback de emergencia tarda como máximo 50 ms más junto a evaluaciones costosas, patrones
    costosos y conjuntos de miles de cambios. El líder se mantiene.
quiet: 5s
faults:
  - greedy: leader
    with: evaluations
    for: 5s
  - greedy: leader
    with: patterns
    after: 7s
    for: 5s
  - greedy: leader
    with: change_sets
    after: 14s
    for: 30s
load:
  writers: 1
  writes_per_second: 10
  clients: 1
  evaluations_per_second: 10
  changes: 25000
objectives:
  rollback_delay: 50ms
  leader_changes: 0
