import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { getLookupSuccessPercent, LOOKUP_SUCCESS_PAGE_NODE_COUNT, measureLookupSuccessCurves } from './successCurves.ts'
import { lookupSuccessUrlCodec } from './urlState.ts'

/** Computes the page's numbers. For example, `correct.10` is the percentage of correct lookups with 10 successors. */
export async function computeLookupSuccessPageResults(urlState: string): Promise<RunResultSnapshot> {
  const { crashed } = lookupSuccessUrlCodec.read(urlState)
  const curves = await measureLookupSuccessCurves()
  const correct = Object.fromEntries(curves.map((curve) => [curve.successors, getLookupSuccessPercent(curve, crashed)]))
  return { nodes: LOOKUP_SUCCESS_PAGE_NODE_COUNT, crashed, correct }
}
