package io.concord.benchmarks.comparison;

/** The size of a large store, and the heap of each of its servers. */
record LargeSize(double gigabytes, int valueBytes, int heapMegabytes) {
    static LargeSize configured(String defaultGigabytes) {
        double gigabytes = Double.parseDouble(System.getProperty("benchmark.gigabytes", defaultGigabytes));
        return new LargeSize(
                gigabytes,
                Integer.getInteger("benchmark.value-bytes", 2_000),
                Integer.getInteger("benchmark.heap-megabytes", 512 + (int) (2_200 * gigabytes)));
    }

    Dataset dataset() {
        return new Dataset((long) (gigabytes * 1e9), valueBytes);
    }

    int entryBytes() {
        return Dataset.KEY_BYTES + valueBytes;
    }

    String title() {
        return gigabytes + " GB in values of " + valueBytes + " bytes, -Xmx" + heapMegabytes + "m";
    }
}
