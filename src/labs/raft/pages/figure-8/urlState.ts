import { typedKeys } from '../../../../engine/text/collections.ts'
import { createUrlCodecFromFields, urlChoiceField } from '../../../../engine/text/urlCodec.ts'

export const FIGURE8_PARTS = ['a', 'b', 'c', 'd', 'e'] as const
export type Figure8Part = (typeof FIGURE8_PARTS)[number]

export const CURRENT_TERM_RULE_LABELS = { in: 'Enabled', out: 'Disabled' } as const
export type CurrentTermRuleSetting = keyof typeof CURRENT_TERM_RULE_LABELS

export interface Figure8UrlState {
  readonly part: Figure8Part
  readonly line: CurrentTermRuleSetting
}

/** Parses and formats the page's state in the URL, such as `part=d&line=out`. */
export const figure8UrlCodec = createUrlCodecFromFields<Figure8UrlState>({
  part: urlChoiceField(FIGURE8_PARTS, 'a'),
  line: urlChoiceField(typedKeys(CURRENT_TERM_RULE_LABELS), 'in'),
})
