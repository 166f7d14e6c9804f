import { QueryParser } from '../../../../ui/page/queryParser.ts'

export const FAN_OUT_SLIDER_STOPS: readonly number[] = [1, 2, 5, 10, 20, 50, 100, 200]

/** The example from Dean and Barroso 2013, "The Tail at Scale". */
const DEFAULT_FAN_OUT = 100

export function parseSlowestPageUrl(rest: string): { readonly fanOut: number; readonly faults: readonly string[] } {
  const query = new QueryParser(rest)
  return { fanOut: query.oneOf('k', FAN_OUT_SLIDER_STOPS) ?? DEFAULT_FAN_OUT, faults: query.faults }
}

export const fanOutFromUrl = (rest: string): number => parseSlowestPageUrl(rest).fanOut

export const formatFanOutUrl = (fanOut: number): string => `k=${fanOut}`
