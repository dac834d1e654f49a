// The functions that the simulator calls.

package schism

import "unsafe"

var core Core

//go:wasmexport schism_version
func version() uint32 { return 1 }

//go:wasmexport schism_declare
func declare() { output(core.Declaration) }

//go:wasmexport schism_start
func start(self, nodes uint32) { core.Start(self, nodes) }

//go:wasmexport schism_receive
func receive(from, kind, size uint32) { core.Receive(from, kind, input(size)) }

//go:wasmexport schism_timeout
func timeout(timer uint32) {
	if core.Timeout != nil {
		core.Timeout(timer)
	}
}

//go:wasmexport schism_persisted
func persisted(write uint32) {
	if core.Persisted != nil {
		core.Persisted(write)
	}
}

//go:wasmexport schism_request
func request(client, sequence, size uint32) {
	if core.Request != nil {
		core.Request(client, sequence, input(size))
	}
}

//go:wasmexport schism_describe
func describe(kind, size uint32) {
	if core.Describe != nil {
		output(core.Describe(kind, input(size)))
	}
}

//go:wasmexport schism_digest
func digest() {
	if core.Digest != nil {
		output(string(core.Digest()))
	}
}

func input(size uint32) []byte {
	bytes := make([]byte, size)
	copyInput(unsafe.SliceData(bytes), size)
	return bytes
}

//go:wasmimport schism input
func copyInput(to *byte, room uint32) uint32

//go:wasmimport schism output
func output(bytes string)
