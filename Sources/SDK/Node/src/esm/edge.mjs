import entry from "../edge/index.js";

export const { BanderaError, EdgeClient } = entry;
export default entry;
