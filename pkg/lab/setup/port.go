package setup

import (
	"fmt"
	"net/netip"
	"strconv"
	"strings"
	"sync"
	"syscall"
)

// choosePort finds a free port, which no other lab chooses until release is called. One that
// was asked for and is taken is an error; the usual one is replaced by the next that is free.
func choosePort(ip string, want int) (port int, release func(), err error) {
	if want != 0 {
		if want < 0 || want > 65535 {
			return 0, nil, fmt.Errorf("--port is %d, but a port is a number from 1 to 65535", want)
		}
		if release, err = reservePort(ip, want); err != nil {
			return 0, nil, fmt.Errorf("port %d is taken (%v): choose another with --port, or leave --port out to get a free one", want, err)
		}
		return want, release, nil
	}
	for port := defaultPort; port < defaultPort+100; port++ {
		if release, err = reservePort(ip, port); err == nil {
			return port, release, nil
		}
	}
	return 0, nil, fmt.Errorf("none of the ports %d to %d of %s is free (%v): choose one with --port", defaultPort, defaultPort+99, ip, err)
}

// reservePort keeps other labs from a free port during the seconds that JupyterLab needs to listen on it.
// Its lock is the UDP port of the same number, which all users share and which ends with the process.
func reservePort(host string, port int) (release func(), err error) {
	lock, err := bind(syscall.SOCK_DGRAM, host, port)
	if err != nil {
		return nil, err
	}
	release = sync.OnceFunc(func() { syscall.Close(lock) })
	if err := tryPort(host, port); err != nil {
		release()
		return nil, err
	}
	return release, nil
}

// tryPort returns an error if no server can listen on a port.
func tryPort(host string, port int) error {
	socket, err := bind(syscall.SOCK_STREAM, host, port)
	if err != nil {
		return err
	}
	defer syscall.Close(socket)
	return syscall.Listen(socket, 1)
}

// bind returns a socket on a port, which no program that we start inherits. Only JupyterLab
// resolves host names, so for those it takes all of the machine's IPv4 addresses.
func bind(kind int, host string, port int) (int, error) {
	if host == "localhost" {
		host = thisMachine
	}
	family, address := syscall.AF_INET, syscall.Sockaddr(&syscall.SockaddrInet4{Port: port})
	if ip, err := netip.ParseAddr(host); err == nil && ip.Is4() {
		address = &syscall.SockaddrInet4{Port: port, Addr: ip.As4()}
	} else if err == nil && ip.Zone() == "" {
		family, address = syscall.AF_INET6, &syscall.SockaddrInet6{Port: port, Addr: ip.As16()}
	}
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	socket, err := syscall.Socket(family, kind, 0)
	if err != nil {
		return 0, err
	}
	syscall.CloseOnExec(socket)
	if kind == syscall.SOCK_STREAM { // JupyterLab also ignores the connections that an earlier server has left.
		err = syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1)
	}
	if err == nil {
		err = syscall.Bind(socket, address)
	}
	if err != nil {
		syscall.Close(socket)
		return 0, err
	}
	return socket, nil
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
