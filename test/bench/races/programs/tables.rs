//! Wrong: recovery deletes the old table before the manifest names the new one.
mod serve;
use std::{fs, io, io::Write, sync::Mutex};

/// Copies the last record into a new table, and opens that.
fn recover(wrong: bool) -> io::Result<fs::File> {
    let old = fs::read_to_string("manifest").ok();
    let records = old.as_ref().map_or(Ok(String::new()), fs::read_to_string)?;
    let new = if old.as_deref() == Some("a.table") { "b.table" } else { "a.table" };
    let mut table = fs::File::create(new)?;
    table.write_all(records.split_inclusive('\n').last().unwrap_or("").as_bytes())?;
    table.sync_all()?;
    fs::write("manifest.new", new)?;
    if wrong {
        old.iter().try_for_each(fs::remove_file)?;
    }
    fs::rename("manifest.new", "manifest")?;
    if !wrong {
        old.iter().try_for_each(fs::remove_file)?;
    }
    Ok(table)
}

fn main() {
    let wrong = serve::start();
    // The first request opens the database.
    let table = Mutex::new(None);
    serve::serve(|_, value| match table.lock().unwrap().get_or_insert_with(|| recover(wrong)) {
        Ok(table) => {
            table.write_all(format!("{value}\n").as_bytes()).unwrap();
            "ok".into()
        }
        Err(error) => format!("damaged: {error}"),
    });
}
