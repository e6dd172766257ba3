package bandera;

/**
 * The status of a client at one moment.
 *
 * @param state the freshness of the flags
 * @param revision the cluster's revision that evaluations include
 * @param url the connected node, or null
 * @param dropped the number of evaluations, events and users that were not counted
 */
public record Status(State state, long revision, String url, long dropped) {}
