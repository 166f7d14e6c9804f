/** The distribution of the sum of two exponential delays with rates a and b, such as a request and its reply. */
interface RoundTripDistribution {
  /** Returns the probability that the round trip takes longer than x. */
  longerThan(x: number): number
  density(x: number): number
}

export function exponentialRoundTripDistribution(a: number, b: number): RoundTripDistribution {
  return {
    // The sum of two cases. The first term is the probability that the request is still in flight at time x. The second
    // term is the probability that the request has arrived but the reply is still in flight.
    longerThan: (x) => Math.exp(-a * x) + a * exponentialConvolution(a, b, x),
    density: (x) => a * b * exponentialConvolution(a, b, x),
  }
}

/** Returns (exp(−a x) − exp(−b x)) / (b − a), or its limit x exp(−a x) if both rates are equal. */
function exponentialConvolution(a: number, b: number, x: number): number {
  const [slow, fast] = [Math.min(a, b), Math.max(a, b)]
  const share = slow === fast ? x : -Math.expm1((slow - fast) * x) / (fast - slow)
  return Math.exp(-slow * x) * share
}

/** Returns the probability that at least k of n independent events occur, each with probability p. */
export function probabilityOfAtLeastKSuccesses(k: number, n: number, p: number): number {
  // chances[i] is the probability that exactly i of the events so far occurred. The last entry means k or more.
  const chances = new Float64Array(k + 1)
  chances[0] = 1
  for (let event = 0; event < n; event++) {
    chances[k] = (chances[k] as number) + (k === 0 ? 0 : p * (chances[k - 1] as number))
    for (let i = k - 1; i > 0; i--) {
      chances[i] = (1 - p) * (chances[i] as number) + p * (chances[i - 1] as number)
    }
    if (k > 0) chances[0] = (1 - p) * (chances[0] as number)
  }
  return chances[k] as number
}

/** The probability that fewer than `need` of `n` replicas are up, if each is down with probability `p`. */
export const probabilityUnavailable = (n: number, need: number, p: number) =>
  probabilityOfAtLeastKSuccesses(n - need + 1, n, p)
