module schism

go 1.24
