package io.concord.it.mappings;

/**
 * The kinds of relations, with the declarations in the parent and in the child. {@code DOWN} and {@code UP} stand for the names of
 * the attributes, and {@code PARENT} and {@code CHILD} for the entities.
 */
enum Relation {
    INVERSE(Sides.CHILDREN, Sides.PARENT),
    EAGER(Sides.CHILDREN, "@ManyToOne public PARENT UP;"),
    ORDERED(
            "@OneToMany(mappedBy = \"UP\") @OrderBy(\"score, id\") CACHED public List<CHILD> DOWN = new ArrayList<>();",
            Sides.PARENT),
    RESTRICTED("@SQLRestriction(\"score < 5\") " + Sides.CHILDREN, Sides.PARENT),
    REMOVED_BY_HIBERNATE(
            "@OneToMany(mappedBy = \"UP\", cascade = CascadeType.REMOVE) CACHED public Set<CHILD> DOWN = new HashSet<>();",
            Sides.PARENT),
    DELETED_BY_DATABASE(Sides.CHILDREN, "@OnDelete(action = OnDeleteAction.CASCADE) " + Sides.PARENT),
    EMPTIED_BY_DATABASE("", "@OnDelete(action = OnDeleteAction.SET_NULL) " + Sides.PARENT),
    WITH_ITS_COLUMN(
            Sides.CHILDREN,
            Sides.PARENT + " @Column(name = \"UP_id\", insertable = false, updatable = false) public Integer UPcopy;"),
    COUNTED("@Formula(\"(select count(*) from CHILD c where c.UP_id = id)\") public Integer DOWNcount;", Sides.PARENT),
    ONE_SIDED(Sides.OWNED_CHILDREN, ""),
    OWNED_BY_PARENT(
            Sides.OWNED_CHILDREN,
            "@ManyToOne(fetch = FetchType.LAZY) @JoinColumn(name = \"UP_id\", insertable = false, updatable = false) public PARENT UP;"),
    JOIN_TABLE(Sides.CHILDREN, "@ManyToOne(fetch = FetchType.LAZY) " + Sides.TABLE + " public PARENT UP;"),
    MANY_TO_MANY(
            "@ManyToMany(mappedBy = \"UP\") CACHED public Set<CHILD> DOWN = new HashSet<>();",
            "@ManyToMany " + Sides.TABLE + " CACHED public Set<PARENT> UP = new HashSet<>();"),
    ORDERED_MANY_TO_MANY(
            "@ManyToMany(mappedBy = \"UP\") @OrderBy(\"score, id\") CACHED public List<CHILD> DOWN = new ArrayList<>();",
            "@ManyToMany " + Sides.TABLE + " @OrderColumn CACHED public List<PARENT> UP = new ArrayList<>();"),
    ONE_TO_ONE(
            "@OneToOne(mappedBy = \"UP\") public CHILD DOWN;", "@OneToOne(fetch = FetchType.LAZY) public PARENT UP;");

    final String inParent;
    final String inChild;

    Relation(String inParent, String inChild) {
        this.inParent = inParent;
        this.inChild = inChild;
    }

    private static final class Sides {
        static final String CHILDREN = "@OneToMany(mappedBy = \"UP\") CACHED public Set<CHILD> DOWN = new HashSet<>();";
        static final String OWNED_CHILDREN =
                "@OneToMany @JoinColumn(name = \"UP_id\") CACHED public Set<CHILD> DOWN = new HashSet<>();";
        static final String PARENT =
                "@ManyToOne(fetch = FetchType.LAZY) @JoinColumn(name = \"UP_id\") public PARENT UP;";
        static final String TABLE =
                "@JoinTable(name = \"UP_links\", joinColumns = @JoinColumn(name = \"child\"), inverseJoinColumns = @JoinColumn(name = \"parent\"))";
    }
}
