import type { Page } from '@playwright/test'
import { parseLink } from '../../../src/store/url/link.ts'

/** Returns the kind of action that starts each branch in the current URL. The page writes its URL with a delay. */
export function branchActionKinds(page: Page): string[] {
  const parsed = parseLink(new URL(page.url()).hash.slice(1))
  return parsed.ok ? parsed.link.branches.map(({ action }) => action.do) : []
}
