//go:build !cgo

package main

func checked(value int) int { return value }
