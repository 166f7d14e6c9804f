import type { JobFunctionName } from '../text/failures.ts'

/** Consecutive inputs of a task as a JSON array. The interpreter holds one batch and its results at a time. */
export interface SandboxInputBatch {
  readonly json: string
  readonly count: number
}

const BATCH_CHARACTERS = 32_768

/** Returns at least one batch, so that a function without inputs is still looked up. */
export function toSandboxBatches(inputs: readonly unknown[]): SandboxInputBatch[] {
  const batches: SandboxInputBatch[] = []
  let next = 0
  do {
    const items: string[] = []
    for (let size = 0; size < BATCH_CHARACTERS && next < inputs.length; next++) {
      const item = JSON.stringify(inputs[next])
      items.push(item)
      size += item.length
    }
    batches.push({ json: `[${items.join()}]`, count: items.length })
  } while (next < inputs.length)
  return batches
}

const isValue = (value: unknown) => typeof value === 'string' || typeof value === 'number'
const isPair = (pair: unknown) => Array.isArray(pair) && typeof pair[0] === 'string' && isValue(pair[1])
const isMapResult = (result: unknown) => Array.isArray(result) && result.every(isPair)
const isReduceResult = (result: unknown) => result === null || isValue(result)

/** The results of a batch; undefined if they are malformed, which user code can cause by defining `toJSON`. */
export function parseBatchResults(name: JobFunctionName, json: string, count: number): unknown[] | undefined {
  if (!json.startsWith('[')) return undefined
  const results = JSON.parse(json) as unknown[]
  const isValid = results.length === count && results.every(name === 'map' ? isMapResult : isReduceResult)
  return isValid ? results : undefined
}
