import { serializeScenario } from '../../engine/scenario/parse.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { downloadFile } from '../../ui/dom/download.ts'

/** Downloads the scenario of the current branch, including the user's actions. Opening the file reproduces the run. */
export function downloadScenario(): void {
  const opened = getRunOfMainSession()
  if (opened === undefined) return
  const { scenario } = opened.tree.branch(opened.branch)
  downloadFile(formatFileName(scenario.title), 'application/json', serializeScenario(scenario))
}

/** Turns a title into a file name. For example, "Join: 50 through 15" becomes `join-50-through-15.json`. */
export function formatFileName(title: string, extension = 'json'): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []
  const slug = Array.from(words.join('-')).slice(0, 60).join('').replace(/-$/, '')
  return `${slug === '' ? 'scenario' : slug}.${extension}`
}
