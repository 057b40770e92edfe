package setup

import (
	"fmt"
	"net/netip"
	"strconv"
	"strings"
	"syscall"
)

// choosePort finds a free port. One that was asked for and is taken is an
// error; the usual one is replaced by the next that is free.
func choosePort(ip string, want int) (int, error) {
	if want != 0 {
		if want < 0 || want > 65535 {
			return 0, fmt.Errorf("--port is %d, but a port is a number from 1 to 65535", want)
		}
		if err := tryPort(ip, want); err != nil {
			return 0, fmt.Errorf("port %d is taken (%v): choose another with --port, or leave --port out to get a free one", want, err)
		}
		return want, nil
	}
	var err error
	for port := defaultPort; port < defaultPort+100; port++ {
		if err = tryPort(ip, port); err == nil {
			return port, nil
		}
	}
	return 0, fmt.Errorf("none of the ports %d to %d of %s is free (%v): choose one with --port", defaultPort, defaultPort+99, ip, err)
}

// tryPort returns an error if no server can listen on a port. Only JupyterLab resolves
// host names, so for those it tries all of the machine's IPv4 addresses.
func tryPort(host string, port int) error {
	if host == "localhost" {
		host = thisMachine
	}
	family, address := syscall.AF_INET, syscall.Sockaddr(&syscall.SockaddrInet4{Port: port})
	if ip, err := netip.ParseAddr(host); err == nil && ip.Is4() {
		address = &syscall.SockaddrInet4{Port: port, Addr: ip.As4()}
	} else if err == nil && ip.Zone() == "" {
		family, address = syscall.AF_INET6, &syscall.SockaddrInet6{Port: port, Addr: ip.As16()}
	}
	syscall.ForkLock.RLock() // A program that set-up starts meanwhile must not inherit the port.
	defer syscall.ForkLock.RUnlock()
	socket, err := syscall.Socket(family, syscall.SOCK_STREAM, 0)
	if err != nil {
		return err
	}
	defer syscall.Close(socket)
	// JupyterLab also ignores the connections that an earlier server has left.
	if err := syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1); err != nil {
		return err
	}
	if err := syscall.Bind(socket, address); err != nil {
		return err
	}
	return syscall.Listen(socket, 1)
}

// reachable returns the host by which this machine reaches a server on ip.
func reachable(ip string) string {
	if parsed, err := netip.ParseAddr(ip); err == nil && parsed.IsUnspecified() {
		return thisMachine
	}
	return ip
}

// origin returns the scheme, host and port of a server on ip.
func origin(ip string, port int) string {
	host := reachable(ip)
	if strings.Contains(host, ":") {
		host = "[" + host + "]"
	}
	return "http://" + host + ":" + strconv.Itoa(port)
}
