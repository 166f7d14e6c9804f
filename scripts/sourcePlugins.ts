import type { Plugin } from 'vite'
import { breakpointsPlugin } from './breakpointsPlugin.ts'
import { katexFontsPlugin } from './katexFontsPlugin.ts'
import { lectureOutlinesPlugin } from './lectureOutlinesPlugin.ts'
import { packageVersionPlugin } from './packageVersionPlugin.ts'
import { pdfDataPlugin } from './pdfDataPlugin.ts'
import { scenarioTextsPlugin } from './scenarioTextsPlugin.ts'
import { searchIndexPlugin } from './search/plugin.ts'
import { thumbnailsPlugin } from './thumbnails/plugin.ts'

/** The plugins that the app's source needs, in the site and in the single file. */
export const sourcePlugins = (): Plugin[] => [
  breakpointsPlugin(),
  katexFontsPlugin(),
  pdfDataPlugin(),
  scenarioTextsPlugin(),
  thumbnailsPlugin(),
  lectureOutlinesPlugin(),
  searchIndexPlugin(),
  packageVersionPlugin(),
]
