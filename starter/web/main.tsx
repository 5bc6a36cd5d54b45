import { createRoot } from 'react-dom/client';
import { login } from './client.ts';
import { Seats } from './seats.tsx';

const problems: Record<string, string> = {
  '?refused': 'Wrong name or password, or that name is taken.',
  '?unavailable': 'The service is not available. Try again soon.',
};
const form = (
  <form method="post" action="/login" className="login">
    <h1>Book a seat</h1>
    <label>
      Name <input name="name" required pattern="\w{1,24}" placeholder="Letters and digits" autoComplete="username" />
    </label>
    <label>
      Password <input name="password" type="password" required minLength={8} placeholder="8 or more characters" />
    </label>
    <p role="alert">{problems[location.search]}</p>
    <input type="submit" value="Log in" />
    <input type="submit" value="Sign up" name="signUp" className="outline" />
  </form>
);
createRoot(document.getElementById('root') as HTMLElement).render(login ? <Seats {...login} /> : form);
