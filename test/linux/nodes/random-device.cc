// Prints two numbers from the default source of C++.
#include <cstdio>
#include <random>

int main() {
  std::random_device device;
  for (int i = 0; i < 2; i++) std::printf("%u\n", device());
}
