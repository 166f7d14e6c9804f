import { beforeAll, describe, expect, test } from 'vitest'
import {
  buildRaftFigure8Panel,
  findLastElection,
  getTermsOfLogEntries,
} from '../../../../src/labs/raft/pages/figure-8/panelModel.ts'
import {
  RAFT_FIGURE8_ENDINGS,
  RAFT_FIGURE8_SCENARIO_NAMES,
  type RaftFigure8RunsByCommitRule,
  recordRaftFigure8Runs,
} from '../../../../src/labs/raft/pages/figure-8/runs.ts'
import {
  describeFigure8EndingResult,
  describeFigure8EntryStatus,
  narrateFigure8Panel,
} from '../../../../src/labs/raft/pages/figure-8/text.ts'
import { RAFT_FIGURE8_PANEL_LETTERS, raftFigure8UrlCodec } from '../../../../src/labs/raft/pages/figure-8/urlState.ts'
import { publicScenario } from '../../../support/scenarios.ts'

let stories: RaftFigure8RunsByCommitRule
beforeAll(() => {
  stories = recordRaftFigure8Runs(RAFT_FIGURE8_SCENARIO_NAMES.map(publicScenario))
})

describe.each(['in', 'out'] as const)('Ongaro and Ousterhout 2014, figure 8, with the line %s', (line) => {
  test('the five parts have the leaders and logs of the paper', () => {
    const drawn = RAFT_FIGURE8_PANEL_LETTERS.map((part) => buildRaftFigure8Panel(stories[line], part)).map(
      ({ leader, rows }) => `${leader}: ${rows.map((row) => getTermsOfLogEntries(row).join('')).join(' ')}`,
    )
    expect(drawn).toEqual([
      'S1: 12 12 1 1 1',
      'S5: 12 12 1 1 13',
      'S1: 124 12 12 1 13',
      'S5: 13 13 13 13 13',
      'S1: 124 124 124 1 13',
    ])
  })

  test('S5 wins the election in (d), and loses it in (e)', () => {
    expect(
      RAFT_FIGURE8_ENDINGS.map((ending) =>
        findLastElection(stories[line][ending])
          .voters.map(({ says }) => says)
          .join(' '),
      ),
    ).toEqual(['down yes yes yes yes', 'down no no yes yes'])
  })

  test('the line decides whether (c) commits, and therefore whether (d) loses a committed entry', () => {
    expect(buildRaftFigure8Panel(stories[line], 'c').wasCommitted).toBe(line === 'out')
    expect(buildRaftFigure8Panel(stories[line], 'd')).toMatchObject({
      holders: [],
      isLost: line === 'out',
      isAnswered: line === 'out',
    })
    expect(buildRaftFigure8Panel(stories[line], 'e')).toMatchObject({ wasCommitted: true, isLost: false })
    expect(RAFT_FIGURE8_ENDINGS.map((ending) => findLastElection(stories[line][ending]).wins)).toEqual([true, false])
    expect(
      RAFT_FIGURE8_ENDINGS.map(
        (ending) =>
          `${describeFigure8EntryStatus(buildRaftFigure8Panel(stories[line], ending))}: ${describeFigure8EndingResult(stories[line], ending)}`,
      ),
    ).toMatchSnapshot()
    expect(
      RAFT_FIGURE8_PANEL_LETTERS.map((part) =>
        narrateFigure8Panel(stories[line], buildRaftFigure8Panel(stories[line], part)),
      ),
    ).toMatchSnapshot()
  })
})

test('valid values in the URL are kept, and invalid values are reported', () => {
  const { state: place, errors } = raftFigure8UrlCodec.parse('part=z&line=out')
  expect(place).toEqual({ part: 'a', line: 'out' })
  expect(errors).toHaveLength(1)
  expect(errors).toMatchInlineSnapshot(`
    [
      "“z” is not a valid value for “part”.",
    ]
  `)
})
