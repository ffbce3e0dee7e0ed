"""Tests a change of the administrator's password in the files of a pair whose user database already contains that user."""
import contextlib
import http.client
import json
import ssl

from checks import TIME_LIMIT, expect, wait_for
from pair import PAIR, DeployedPair

LOGIN_REQUEST = ('<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body>'
                 '<a:login xmlns:a="http://authentication.services.core.carbon.wso2.org"><a:username>admin</a:username>'
                 '<a:password>{}</a:password><a:remoteAddress>localhost</a:remoteAddress></a:login></s:Body></s:Envelope>')
SECOND_PASSWORD = 'Second-Passw0rd'


class AdministratorPassword(DeployedPair):
    STEPS = ('deploy_to_empty_hosts', 'sign_in_with_generated_password', 'replace_password_in_files')

    def sign_in_with_generated_password(self):
        for node in PAIR:
            expect(f'{node} accepts the generated password', self.accepts_password(node, self.admin_password()))
            expect(f'{node} refuses the default password', not self.accepts_password(node, 'admin'))

    def replace_password_in_files(self):
        first_password, servers = self.admin_password(), self.servers()
        secrets_file = self.plan_file.with_suffix('.secrets.json')
        secrets_file.write_text(json.dumps({'admin.password': SECOND_PASSWORD}))
        output = self.deploy('--secrets', secrets_file)
        expect('the deployment refers to the management console', 'management console' in output and SECOND_PASSWORD not in output, output)
        expect('no server restarted', self.servers() == servers, (servers, self.servers()))
        expect('the files have the second password',
               all(SECOND_PASSWORD in (host.home / 'repository/conf/user-mgt.xml').read_text() for host in self.pair))
        self.cut_power()
        self.start_services(*PAIR)
        wait_for('the restarted server accepts the first password', lambda: self.accepts_password('node1', first_password))
        expect('it refuses the password in its files', not self.accepts_password('node1', SECOND_PASSWORD))

    def accepts_password(self, node, password):
        """Signs in as admin, like the management console. Returns False if the password is refused or the server is not listening yet."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        server = http.client.HTTPSConnection(self.hosts[node].address, 9443, timeout=TIME_LIMIT, context=context)
        with contextlib.closing(server), contextlib.suppress(ConnectionRefusedError):
            server.request('POST', '/services/AuthenticationAdmin', LOGIN_REQUEST.format(password),
                           {'Content-Type': 'text/xml', 'SOAPAction': 'urn:login'})
            return b'return>true<' in server.getresponse().read()
        return False
