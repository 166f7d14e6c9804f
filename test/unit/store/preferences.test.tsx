import { beforeEach, expect, test, vi } from 'vitest'

/** Returns the preferences as a freshly loaded page would see them. */
async function load() {
  vi.resetModules()
  return (await import('../../../src/store/preferences.ts')).usePreferences.getState()
}

beforeEach(() => localStorage.clear())

test('only a user without stored preferences is a newcomer', async () => {
  expect(await load()).toMatchObject({ isNewcomer: true, theme: 'system', letterKeys: true })
  // These are the preferences as the first release stored them.
  const state = { theme: 'dark', letterKeys: false }
  localStorage.setItem('clusterscope.preferences', JSON.stringify({ state, version: 0 }))
  expect(await load()).toMatchObject({ isNewcomer: false, ...state })
})

test('a newcomer who only chooses a theme is still a newcomer', async () => {
  ;(await load()).setTheme('light')
  expect(await load()).toMatchObject({ isNewcomer: true, theme: 'light' })
})
