package io.concord.it.mappings;

/** The kinds of attributes, each with its declaration. The application can change all of them in place. */
enum Attribute {
    JSON_MAP("@JdbcTypeCode(SqlTypes.JSON) public Map<String, String> %s = new HashMap<>(Map.of(\"k\", \"0\"));"),
    JSON_OBJECT("@JdbcTypeCode(SqlTypes.JSON) public Settings %s = new Settings();"),
    JSON_OBJECTS("@JdbcTypeCode(SqlTypes.JSON) public List<Settings> %s = new ArrayList<>(List.of(new Settings()));"),
    JSON_RECORD("@JdbcTypeCode(SqlTypes.JSON) public Roles %s = new Roles(new ArrayList<>(List.of(\"0\")));"),
    LIST("@JdbcTypeCode(SqlTypes.ARRAY) public List<String> %s = new ArrayList<>(List.of(\"0\"));"),
    ARRAY("public String[] %s = {\"0\"};"),
    BYTES("public byte[] %s = {0};"),
    DATE("public Date %s = new Date(0);"),
    CONVERTED("@Convert(converter = Commas.class) public List<String> %s = new ArrayList<>(List.of(\"0\"));"),
    EMBEDDED("@Embedded public Period %s = new Period();"),
    ELEMENTS("@ElementCollection CACHED public Set<String> %s = new HashSet<>(Set.of(\"0\"));");

    /** The classes that the declarations need. */
    static final String CLASSES = """
        public static class Settings {
            public List<String> names = new ArrayList<>(List.of("0"));
            public boolean equals(Object other) { return other instanceof Settings settings && names.equals(settings.names); }
            public int hashCode() { return names.hashCode(); }
        }
        public record Roles(List<String> names) implements java.io.Serializable {}
        @Embeddable public static class Period { public Date since = new Date(0); public byte[] mark = {0}; }
        public static class Commas implements AttributeConverter<List<String>, String> {
            public String convertToDatabaseColumn(List<String> list) { return list == null ? null : String.join(",", list); }
            public List<String> convertToEntityAttribute(String text) { return text == null ? null : new ArrayList<>(List.of(text.split(","))); }
        }
        """;

    final String declaration;

    Attribute(String declaration) {
        this.declaration = declaration;
    }
}
