// Applications name values, times and errors through this module.
@_exported public import BanderaValues
