// The JSON of a ruleset, as `bandera export -o json --compiled` writes it. The SDK specification describes it.

/** A value of a flag. Objects and lists that a client returns are frozen. */
export type JSONValue = null | boolean | number | string | readonly JSONValue[] | { readonly [name: string]: JSONValue };

/** A flag with its rules. It is a draft that serves its off variation, unless it is `enabled` and `active`. */
export interface FlagDefinition {
  key: string;
  name?: string;
  description?: string;
  owner?: string;
  tags?: string[];
  temporary_until?: string;
  revision?: number;
  level?: number;
  archived?: boolean;
  enabled?: boolean;
  status?: string;
  client_side?: boolean;
  start_date?: string;
  end_date?: string;
  variations?: { name: string; value: JSONValue }[];
  on_variation?: string;
  off_variation?: string;
  prerequisites?: { flag: string; variations: string[] }[];
  overrides?: { level: string; subject?: string; variation: string; locked?: boolean }[];
  targets?: { attribute?: string; values: string[]; variation: string }[];
  target_plans?: string[];
  target_roles?: string[];
  target_companies?: string[];
  target_regions?: string[];
  rules?: Rule[];
  rollout_percentage?: number;
  weights?: Weight[];
  salt?: string;
  bucket_by?: string;
  hashing?: Hashing;
  weights_hashing?: Hashing;
  release?: number;
  phase?: { id: number; experiment: number; events?: string[]; percentile_events?: string[]; window_seconds?: number };
}

/** A group of users that rules can name. */
export interface SegmentDefinition {
  key: string;
  name?: string;
  description?: string;
  level?: number;
  attribute?: string;
  included?: string[];
  excluded?: string[];
  rules?: { clauses?: Clause[] }[];
}

/** Serves a variation, or a split, to the contexts that meet all clauses. */
export interface Rule {
  id?: string;
  description?: string;
  clauses?: Clause[];
  serve: { variation?: string; weights?: Weight[]; bucket_by?: string; hashing?: Hashing };
}

/** A comparison of an attribute with values. */
export interface Clause {
  attribute?: string;
  operator: string;
  values?: JSONValue[];
  negate?: boolean;
  ignore_case?: boolean;
  lenient?: boolean;
  programs?: (Program | null)[];
}

/** The share of a variation, in percent. */
export interface Weight {
  variation: string;
  weight: number;
}

/** A formula that gives each unit its bucket. */
export interface Hashing {
  algorithm: string;
  prefix?: string;
  suffix?: string;
  seed?: number;
  positions?: number;
}

/** A regular expression that a node has compiled. */
export interface Program {
  classes: number[][];
  code: [name: string, ...operands: (number | string)[]][];
}
