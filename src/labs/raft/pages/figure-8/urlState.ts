import { QueryParser, typedKeys } from '../../../../ui/page/queryParser.ts'

export const FIGURE8_PARTS = ['a', 'b', 'c', 'd', 'e'] as const
export type Figure8Part = (typeof FIGURE8_PARTS)[number]

export const FIGURE8_RULE_LABELS = { in: 'Enabled', out: 'Disabled' } as const
export type Figure8RuleSetting = keyof typeof FIGURE8_RULE_LABELS

export interface Figure8State {
  readonly part: Figure8Part
  readonly line: Figure8RuleSetting
}

/** Parses the page's part of the URL, such as `part=d&line=out`. */
export function parseFigure8Url(rest: string): { readonly place: Figure8State; readonly faults: readonly string[] } {
  const query = new QueryParser(rest)
  const place = {
    part: query.oneOf('part', FIGURE8_PARTS) ?? 'a',
    line: query.oneOf('line', typedKeys(FIGURE8_RULE_LABELS)) ?? 'in',
  }
  return { place, faults: query.faults }
}

export const readFigure8State = (rest: string): Figure8State => parseFigure8Url(rest).place

export const formatFigure8Url = ({ part, line }: Figure8State): string => `part=${part}&line=${line}`
