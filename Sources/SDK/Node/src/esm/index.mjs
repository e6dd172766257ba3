import "./builtins.mjs";
import entry from "../index.js";

export const { BanderaError, Client, ContextSigner } = entry;
export default entry;
