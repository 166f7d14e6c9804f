import { describe, expect, it } from 'vitest'
import { estimateTextWidth, fitText } from '../../../src/scene/graphics/fitText.ts'

describe('fitting text into a box', () => {
  it.each([
    'WWWWWWWWWWWWWWWWWWWWWWWW',
    'a-framework-of-24-letter',
    'מפתח־ארוך־מאוד',
    'مفتاح طويل جدا',
    '很长的名字很长的名字',
  ])('%s is truncated to the box and ends in an ellipsis', (text) => {
    const truncated = fitText(text, 90, 15)
    expect(truncated).toMatch(/.…$/)
    expect(text.startsWith(truncated.slice(0, -1))).toBe(true)
    expect(estimateTextWidth(truncated, 15)).toBeLessThanOrEqual(90)
  })

  it('keeps text that fits, and never splits a character', () => {
    expect(fitText('Hadoop', 90, 15)).toBe('Hadoop')
    expect(fitText('🌹🌹🌹🌹', 45, 15)).toBe('🌹🌹…')
    expect(fitText('name', 1, 15)).toBe('n…')
  })
})
