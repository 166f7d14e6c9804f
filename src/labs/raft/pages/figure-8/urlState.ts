import { typedKeys } from '../../../../ui/page/collections.ts'
import { defineUrlState, urlChoiceField } from '../../../../ui/page/urlCodec.ts'

export const FIGURE8_PARTS = ['a', 'b', 'c', 'd', 'e'] as const
export type Figure8Part = (typeof FIGURE8_PARTS)[number]

export const FIGURE8_RULE_LABELS = { in: 'Enabled', out: 'Disabled' } as const
export type Figure8RuleSetting = keyof typeof FIGURE8_RULE_LABELS

export interface Figure8State {
  readonly part: Figure8Part
  readonly line: Figure8RuleSetting
}

/** The page's part of the URL, such as `part=d&line=out`. */
export const figure8Url = defineUrlState<Figure8State>({
  part: urlChoiceField(FIGURE8_PARTS, 'a'),
  line: urlChoiceField(typedKeys(FIGURE8_RULE_LABELS), 'in'),
})
