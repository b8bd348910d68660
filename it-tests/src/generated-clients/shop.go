// Uses Concord through the client of the generator `go`.
package main

import (
	"context"
	"fmt"
	"io"
	"os"

	"shop/concord"
)

func main() {
	configuration := concord.NewConfiguration()
	configuration.Servers = concord.ServerConfigurations{{URL: os.Getenv("CONCORD_ENDPOINTS")}}
	client := concord.NewAPIClient(configuration)
	ctx := context.WithValue(context.Background(), concord.ContextAccessToken, os.Getenv("CONCORD_TOKEN"))
	entries, locks := client.EntriesAPI, client.CoordinationAPI

	// Put and get. A key with a slash goes in the query.
	must(entries.PutEntryByQuery(ctx).Key("go/colour").Body(file("green")).Execute())
	value := must(entries.GetEntryByQuery(ctx).Key("go/colour").Execute())
	text, _ := io.ReadAll(value)
	check(string(text), "green")

	// Transaction
	absent := concord.NewComparison("go/limit", "exists")
	absent.SetOperand(false)
	put := concord.NewStep("put")
	put.SetKey("go/limit")
	put.SetValue(3)
	create := concord.Transaction{Compare: []concord.Comparison{*absent}, Then: []concord.Step{*put}}
	check(must(client.TransactionsAPI.Transact(ctx).Transaction(create).Execute()).GetSucceeded(), true)
	check(must(client.TransactionsAPI.Transact(ctx).Transaction(create).Execute()).GetSucceeded(), false)

	// List and count
	check(len(must(entries.GetEntries(ctx).Prefix("go/").Execute()).Entries), 2)
	check(must(entries.GetEntries(ctx).Prefix("go/").CountOnly(true).Execute()).GetCount(), 2)
	check(must(entries.OperateOnEntry(ctx, "go-visits").Op("increment").By(2).Execute()), "2")

	// Take and renew a lock and a permit.
	lock := must(locks.AcquireLock(ctx, "go").Ttl("5m").Execute())
	check(must(locks.AcquireLock(ctx, "go").Token(lock.Token).Execute()).Fence, lock.Fence)
	check(len(must(locks.GetLock(ctx, "go").Execute()).Holders), 1)
	permit := must(locks.AcquireSemaphore(ctx, "go").Execute())
	check(must(locks.AcquireSemaphore(ctx, "go").Token(permit.Token).Execute()).Fence, permit.Fence)

	must(client.ClusterAPI.ClusterStatus(ctx).Execute())

	// An answer with unknown members
	configuration.Servers = concord.ServerConfigurations{{URL: os.Getenv("LATER_RELEASE")}}
	check(len(must(locks.GetLock(ctx, "later").Execute()).Holders), 1)
	fmt.Println("done")
}

// Returns a value as a file, which is the only form that the client sends.
func file(text string) *os.File {
	if err := os.WriteFile("value.bin", []byte(text), 0o600); err != nil {
		panic(err)
	}
	opened, err := os.Open("value.bin")
	return must(opened, nil, err)
}

func must[T any](answer T, _ any, err error) T {
	if err != nil {
		panic(err)
	}
	return answer
}

func check[T comparable](actual, expected T) {
	if actual != expected {
		panic(fmt.Sprint("expected ", expected, ", but got ", actual))
	}
}
