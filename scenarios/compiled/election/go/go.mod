module vote

go 1.24

require schism v1.0.0

replace schism => ./node_modules/schism/sim/compiled/go
