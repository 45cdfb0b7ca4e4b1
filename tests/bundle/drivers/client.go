// client postgres|pgx: see ../pooler_drivers_test.py. "postgres" is lib/pq.
package main

import (
	"database/sql"
	"fmt"
	"log"
	"os"
	"strconv"
	"sync"

	_ "github.com/jackc/pgx/v5/stdlib"
	_ "github.com/lib/pq"
)

const connections = 8

var statements = [2]string{"SELECT id FROM notes WHERE id = $1", "DELETE FROM notes WHERE id = $1 RETURNING id"}

func outcome(pool *sql.DB, id int) string {
	var returned int
	if err := pool.QueryRow(statements[id%2], id).Scan(&returned); err != nil {
		return err.Error()
	}
	if returned != id {
		return "wrong"
	}
	return "ok"
}

func main() {
	rows, err := strconv.Atoi(os.Getenv("ROWS"))
	if err != nil {
		log.Fatal(err)
	}
	pool, err := sql.Open(os.Args[1], os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	pool.SetMaxIdleConns(connections)
	var workers sync.WaitGroup
	for first := range connections {
		workers.Go(func() {
			for id := first; id < rows; id += connections {
				fmt.Println(outcome(pool, id))
			}
		})
	}
	workers.Wait()
}
