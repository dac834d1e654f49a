//! The functions that the simulator calls, and what they need.
use crate::imports::raw;

/// Exports a type that implements [`Core`](crate::Core) as this module's node.
#[macro_export]
macro_rules! export {
    ($core:ty) => {
        const _: () = {
            use $crate::exports::{initialize, input, output};
            use $crate::Core;

            static mut NODE: *mut $core = std::ptr::null_mut();

            // There is one thread, `start` comes first, and no handler runs within another.
            fn node() -> &'static mut $core {
                unsafe { &mut *NODE }
            }

            #[no_mangle]
            extern "C" fn schism_version() -> u32 {
                1
            }
            #[no_mangle]
            extern "C" fn schism_declare() {
                initialize();
                output(<$core as Core>::DECLARATION.as_bytes())
            }
            #[no_mangle]
            extern "C" fn schism_start(id: u32, nodes: u32) {
                initialize();
                let started = Box::new(<$core as Core>::start(id, nodes));
                unsafe { NODE = Box::into_raw(started) }
            }
            #[no_mangle]
            extern "C" fn schism_receive(from: u32, kind: u32, size: usize) {
                Core::receive(node(), from, kind, &input(size))
            }
            #[no_mangle]
            extern "C" fn schism_timeout(timer: u32) {
                Core::timeout(node(), timer)
            }
            #[no_mangle]
            extern "C" fn schism_persisted(write: u32) {
                Core::persisted(node(), write)
            }
            #[no_mangle]
            extern "C" fn schism_request(client: u32, sequence: u32, size: usize) {
                Core::request(node(), client, sequence, &String::from_utf8_lossy(&input(size)))
            }
            #[no_mangle]
            extern "C" fn schism_describe(kind: u32, size: usize) {
                output(<$core as Core>::describe(kind, &input(size)).as_bytes())
            }
            #[no_mangle]
            extern "C" fn schism_digest() {
                output(&Core::digest(node()))
            }
        };
    };
}

pub fn initialize() {
    extern "C" {
        fn __wasm_call_ctors();
    }
    // Without an explicit call, the linker would run the constructors before every export.
    unsafe { __wasm_call_ctors() };
    std::panic::set_hook(Box::new(|panic| {
        let text = panic.to_string();
        unsafe { raw::fail(text.as_ptr(), text.len()) }
    }));
}

pub fn input(size: usize) -> Vec<u8> {
    let mut bytes = vec![0; size];
    unsafe { raw::input(bytes.as_mut_ptr(), size) };
    bytes
}

pub fn output(bytes: &[u8]) {
    unsafe { raw::output(bytes.as_ptr(), bytes.len()) }
}
