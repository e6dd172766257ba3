internal import Flags

/// Refusals of growth, and warnings before them.
extension Phrase {
    static let memoryBudgetUsed = Phrase(
        en:
            "{0} uses {1} of its memory budget of {2}, and this change needs {3} more: remove segments, companies or archived flags, or ask an operator to raise --quota-memory",
        es:
            "{0} usa {1} de su presupuesto de memoria de {2}, y este cambio necesita {3} más: elimina segmentos, empresas o flags archivados, o pide a un operador que aumente --quota-memory"
    )
    static let diskBudgetUsed = Phrase(
        en:
            "the history and usage of {0} take {1} of its disk budget of {2}, so it cannot add data: ask an operator to prune them, or to raise --quota-disk",
        es:
            "el historial y el uso de {0} ocupan {1} de su presupuesto de disco de {2}, así que no puede agregar datos: pide a un operador que los depure o que aumente --quota-disk"
    )
    static let memoryBudgetNear = Phrase(
        en:
            "{0} uses {1} of its memory budget of {2}; beyond it, changes that add data fail: remove segments, companies or archived flags, or ask an operator to raise --quota-memory",
        es:
            "{0} usa {1} de su presupuesto de memoria de {2}; al superarlo, fallan los cambios que agregan datos: elimina segmentos, empresas o flags archivados, o pide a un operador que aumente --quota-memory"
    )
    static let diskBudgetNear = Phrase(
        en:
            "the history and usage of {0} take {1} of its disk budget of {2}; beyond it, changes that add data fail: ask an operator to prune them, or to raise --quota-disk",
        es:
            "el historial y el uso de {0} ocupan {1} de su presupuesto de disco de {2}; al superarlo, fallan los cambios que agregan datos: pide a un operador que los depure o que aumente --quota-disk"
    )
    static let nodeMemoryLow = Phrase(
        en:
            "a node is near its memory limit, so the cluster accepts no change that adds data: tell an operator. Rollbacks and deletions still work",
        es:
            "un nodo está cerca de su límite de memoria, así que el clúster no acepta cambios que agreguen datos: avisa a un operador. Los rollbacks y las eliminaciones siguen funcionando"
    )
    static let recordStoreFull = Phrase(
        en:
            "the cluster has nearly as much data as a backup can hold, so it accepts no change that adds data: ask an operator to remove data. Rollbacks and deletions still work",
        es:
            "el clúster tiene casi tantos datos como caben en un respaldo, así que no acepta cambios que agreguen datos: pide a un operador que elimine datos. Los rollbacks y las eliminaciones siguen funcionando"
    )
}
