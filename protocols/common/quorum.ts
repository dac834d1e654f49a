/** Quorum arithmetic. */

/**
 * Returns the n-th largest number (n = 1 is the largest), or 0 if there are fewer than n. This is
 * the value that at least n servers have reached. Reorders `numbers`. Quickselect, expected
 * O(length), no allocation: Hoare, "Algorithm 65: Find", 1961.
 */
export function nthLargest(numbers: number[], n: number): number {
  const wanted = n - 1;
  let low = 0;
  let high = numbers.length - 1;
  if (wanted < low || wanted > high) return 0;
  while (low < high) {
    const pivot = numbers[(low + high) >> 1] as number;
    let i = low;
    let j = high;
    while (i <= j) {
      while ((numbers[i] as number) > pivot) i++;
      while ((numbers[j] as number) < pivot) j--;
      if (i > j) break;
      const swapped = numbers[i] as number;
      numbers[i++] = numbers[j] as number;
      numbers[j--] = swapped;
    }
    if (wanted <= j) high = j;
    else if (wanted >= i) low = i;
    else break;
  }
  return numbers[wanted] as number;
}
