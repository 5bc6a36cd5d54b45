import type { Theme } from 'vitepress';
import DefaultTheme from 'vitepress/theme-without-fonts';
import '@lolraft/tool-book/style.css';
import '@lolraft/tool-playground/style.css';
import { BookPlayground } from './book-playground.js';

export default {
  extends: DefaultTheme,
  enhanceApp({ app }) {
    app.component('BookPlayground', BookPlayground);
  },
} satisfies Theme;
