drill: broken-link
title:
  en: One link of the leader breaks
  es: Se rompe un enlace del líder
hypothesis:
  en: >-
    Nothing passes between the leader and one other node. After about 5 seconds, the leader hands
    over to a node that reaches both, and every region writes through its own node again.
  es: >-
    Nada pasa entre el líder y otro nodo. Tras unos 5 segundos, el líder cede el liderazgo a un
    nodo que llega a ambos, y cada región vuelve a escribir a través de su propio nodo.
faults:
  - cut_link: leader
    to: follower
    for: 20s
objectives:
  without_leader: 12s
  leader_changes: 1
