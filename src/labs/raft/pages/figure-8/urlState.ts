import { typedObjectKeys } from '../../../../engine/text/collections.ts'
import { createUrlCodecFromFields, urlChoiceField } from '../../../../engine/text/urlCodec.ts'

export const RAFT_FIGURE8_PANEL_LETTERS = ['a', 'b', 'c', 'd', 'e'] as const
export type RaftFigure8PanelLetter = (typeof RAFT_FIGURE8_PANEL_LETTERS)[number]

export const CURRENT_TERM_RULE_ON_OFF_LABELS = { in: 'Enabled', out: 'Disabled' } as const
export type CurrentTermCommitRuleSetting = keyof typeof CURRENT_TERM_RULE_ON_OFF_LABELS

export interface RaftFigure8UrlState {
  readonly part: RaftFigure8PanelLetter
  readonly line: CurrentTermCommitRuleSetting
}

/** Parses and formats the page's state in the URL, such as `part=d&line=out`. */
export const raftFigure8UrlCodec = createUrlCodecFromFields<RaftFigure8UrlState>({
  part: urlChoiceField(RAFT_FIGURE8_PANEL_LETTERS, 'a'),
  line: urlChoiceField(typedObjectKeys(CURRENT_TERM_RULE_ON_OFF_LABELS), 'in'),
})
