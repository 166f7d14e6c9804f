import { describe, expect, it } from 'vitest'
import { estimateTextWidth, truncateTextToWidth, wrapText } from '../../../src/scene/graphics/fitText.ts'

describe('fitting text into a box', () => {
  it.each([
    'WWWWWWWWWWWWWWWWWWWWWWWW',
    'a-framework-of-24-letter',
    'מפתח־ארוך־מאוד',
    'مفتاح طويل جدا',
    '很长的名字很长的名字',
  ])('%s is truncated to the box and ends in an ellipsis', (text) => {
    const truncated = truncateTextToWidth(text, 90, 15)
    expect(truncated).toMatch(/.…$/)
    expect(text.startsWith(truncated.slice(0, -1))).toBe(true)
    expect(estimateTextWidth(truncated, 15)).toBeLessThanOrEqual(90)
  })

  it('keeps text that fits, and never splits a character', () => {
    expect(truncateTextToWidth('Hadoop', 90, 15)).toBe('Hadoop')
    expect(truncateTextToWidth('🌹🌹🌹🌹', 46, 15)).toBe('🌹🌹…')
    expect(truncateTextToWidth('name', 1, 15)).toBe('n…')
  })

  it('measures the UI font by character and the code font by length', () => {
    expect(estimateTextWidth('mi0', 100)).toBe(90 + 27 + 65)
    expect(estimateTextWidth('mi0', 100, 'code')).toBe(180)
  })

  it('wraps by width, and ends the last line with an ellipsis', () => {
    expect(wrapText('ill ill mom mom', 40, 15, 3)).toEqual(['ill ill', 'mom', 'mom'])
    expect(wrapText('ill ill mom mom', 40, 15, 1)).toEqual([expect.stringMatching(/^ill i.*…$/)])
  })
})
