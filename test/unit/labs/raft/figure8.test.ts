import { beforeAll, describe, expect, test } from 'vitest'
import { PARTS, readAddress } from '../../../../src/labs/raft/figure8/address.ts'
import { ballotOf, panelOf, termsOf } from '../../../../src/labs/raft/figure8/picture.ts'
import { ENDINGS, FILES, type Stories, storiesOf } from '../../../../src/labs/raft/figure8/runs.ts'
import { consequenceOf, fateOf, sentenceOf } from '../../../../src/labs/raft/figure8/words.ts'
import { publicScenario } from '../../../support/scenarios.ts'

let stories: Stories
beforeAll(() => {
  stories = storiesOf(FILES.map(publicScenario))
})

describe.each(['in', 'out'] as const)('Ongaro and Ousterhout 2014, figure 8, with the line %s', (line) => {
  test('the five parts have the leaders and logs of the paper', () => {
    const drawn = PARTS.map((part) => panelOf(stories[line], part)).map(
      ({ leader, rows }) => `${leader}: ${rows.map((row) => termsOf(row).join('')).join(' ')}`,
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
      ENDINGS.map((ending) =>
        ballotOf(stories[line][ending])
          .voters.map(({ says }) => says)
          .join(' '),
      ),
    ).toEqual(['down yes yes yes yes', 'down no no yes yes'])
  })

  test('the line decides whether (c) commits, and therefore whether (d) loses a committed entry', () => {
    expect(panelOf(stories[line], 'c').wasCommitted).toBe(line === 'out')
    expect(panelOf(stories[line], 'd')).toMatchObject({
      holders: [],
      isLost: line === 'out',
      isAnswered: line === 'out',
    })
    expect(panelOf(stories[line], 'e')).toMatchObject({ wasCommitted: true, isLost: false })
    expect(ENDINGS.map((ending) => ballotOf(stories[line][ending]).wins)).toEqual([true, false])
    expect(
      ENDINGS.map((ending) => `${fateOf(panelOf(stories[line], ending))}: ${consequenceOf(stories[line], ending)}`),
    ).toMatchSnapshot()
    expect(PARTS.map((part) => sentenceOf(stories[line], panelOf(stories[line], part)))).toMatchSnapshot()
  })
})

test('valid values in the URL are kept, and invalid values are reported', () => {
  const { place, faults } = readAddress('part=z&line=out')
  expect(place).toEqual({ part: 'a', line: 'out' })
  expect(faults).toHaveLength(1)
  expect(faults).toMatchInlineSnapshot(`
    [
      "“z” is not a valid value for “part”.",
    ]
  `)
})
