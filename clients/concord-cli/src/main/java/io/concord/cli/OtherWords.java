package io.concord.cli;

import static java.util.Map.entry;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Finds the commands that a user means by a word of Redis, etcd, Consul or a shell. Picocli suggests only similar spellings. */
final class OtherWords {
    /** Whole commands, with the words that users type instead of them after {@code concord}. */
    static final Map<String, String> COMMANDS = Map.ofEntries(
            entry("get", "mget,hget,getex,exists,ttl,pttl,strlen,cat,kv"),
            entry("put", "set,setex,psetex,setnx,getset,hset,hmset,expire,pexpire,persist,write,add,create,update,kv"),
            entry("delete", "unlink,hdel,getdel,kv"),
            entry("increment", "incr,incrby,decr,decrby,hincrby,inc,decrement"),
            entry("list", "keys,scan,hkeys,hgetall,hscan,range,dir,kv"),
            entry("watch", "subscribe,psubscribe,monitor,tail"),
            entry("txn", "multi,exec,mset,msetnx,transaction,cas"),
            entry("copy", "cp"),
            entry("move", "mv,rename,renamenx"),
            entry("export", "dump"),
            entry("import", "load"),
            entry("namespace", "select,ns"),
            entry("namespace clear", "flushdb,flushall,flush,clear"),
            entry("history purge", "compact,compaction"),
            entry("status", "ping,info,dbsize,health,endpoint,cluster"),
            entry("members", "nodes,cluster,member list,member ls"),
            entry("doctor", "alarm,check"),
            entry("leader move", "move-leader,failover"),
            entry("snapshot", "defrag,bgrewriteaof"),
            entry("backup create", "save,bgsave,snapshot save,backup save"),
            entry("backup restore", "restore,snapshot restore"),
            entry("backup verify", "snapshot status,snapshot inspect"),
            entry("lease get", "lease timetolive,lease ttl"),
            entry("lease keep-alive", "lease renew"),
            entry("token", "auth,user,login,acl"),
            entry("rules", "role,acl,policy"),
            entry("--version", "version"));

    /** Words for the same action. Each group of commands has chosen one of them. */
    private static final List<List<String>> VERBS = List.of(
            List.of("get", "show", "read", "describe", "inspect"),
            List.of("list", "ls"),
            List.of("put", "set", "add", "create", "grant", "register", "new"),
            List.of("delete", "del", "rm", "remove", "drop", "revoke", "evict", "lift"));

    private OtherWords() {}

    /** Returns the whole commands that a word after this command may mean; empty if the word is not known. */
    static List<String> meant(CommandLine command, String typed) {
        var word = typed.toLowerCase(Locale.ROOT);
        var root = command.getCommandSpec().root().name() + " ";
        var before = command.getCommandSpec().qualifiedName() + " ";
        var phrase = (before + word).substring(root.length());
        var whole = COMMANDS.entrySet().stream()
                .filter(known -> List.of(known.getValue().split(",")).contains(phrase))
                .map(known -> root + known.getKey());
        var verbs = VERBS.stream().filter(same -> same.contains(word)).flatMap(List::stream);
        var below = Stream.concat(Stream.of(word), verbs)
                .filter(command.getSubcommands()::containsKey)
                .map(name -> before + name);
        return Stream.concat(whole, below).distinct().sorted().toList();
    }
}
