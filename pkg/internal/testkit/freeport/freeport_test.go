package freeport

import (
	"fmt"
	"net"
	"testing"
)

func TestAPortIsOfferedOnlyWhileItIsFree(t *testing.T) {
	port, err := Find()
	if err != nil {
		t.Fatal(err)
	}
	listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port))
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	if _, err := between(port, port); err == nil {
		t.Errorf("port %d is offered although it is in use", port)
	}
}
